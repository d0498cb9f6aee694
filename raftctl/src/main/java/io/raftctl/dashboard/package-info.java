/**
 * {@code raftctl dashboard}. This package connects the user interface to the outside: it polls the
 * cluster, records and replays polls, and runs the operator's actions as raftctl commands.
 *
 * <p>A node's status passes through three forms on its way to the screen:
 *
 * <ol>
 *   <li>The <b>status</b> is the protobuf {@code Status} that the node sends. A {@code ProbeResult}
 *       pairs the status with the node's address, or holds the error if the node did not answer.
 *       Recordings store this form.
 *   <li>The <b>cluster view</b> is a {@code ClusterView} with a {@code NodeView} per node. It
 *       compares all statuses to determine the leader, the quorum, each node's lag and the health.
 *   <li>The <b>dashboard state</b> is a {@code DashboardState} with a {@code NodeState} per node.
 *       It adds history, such as the time at which a node stopped answering.
 * </ol>
 *
 * <p>A {@code Poll} carries the first two forms from the polling thread to the UI thread. The
 * screens format the dashboard state and keep no copy of it.
 *
 * <p>Keys and older log entries are no part of a poll, and so of no recording. The screens ask a
 * {@code KeyReader} or a {@code LogReader} for them, and the answers come back as events.
 *
 * <p>A {@code VerbActionRunner} runs the commands behind the dialogs, and a {@code VerbShell} those
 * that the operator types. Both collect what a command prints in a {@code VerbRun}.
 *
 * <p>Each subpackage depends only on the subpackages after it in this list: {@code terminal},
 * {@code ui}, {@code popup}, {@code view}, {@code canvas}, {@code model}.
 */
@NullMarked
package io.raftctl.dashboard;

import org.jspecify.annotations.NullMarked;
