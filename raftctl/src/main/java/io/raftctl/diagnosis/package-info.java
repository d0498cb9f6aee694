/**
 * Works out what is wrong with a cluster and what to do about it. The input is a <em>view</em>
 * ({@code ClusterView}): the status that each node gave when raftctl last asked. Nothing here does
 * I/O. The commands {@code status}, {@code health}, {@code wait} and {@code doctor} and the
 * dashboard print the results.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>A <em>reason</em> is a problem that the client library has already found in the view: a
 *       code, a node and a sentence. Reasons are public API, so new problems are not added there.
 *   <li>A <em>rule</em> is a function that looks for a further problem in the view. All of them are
 *       in {@link io.raftctl.diagnosis.Rules}.
 *   <li>A <em>finding</em> is one problem, with its advice. It comes from a reason, from a rule, or
 *       from a check of {@code doctor}, which also examines several successive views and the events
 *       that the nodes have recorded. {@link io.raftctl.diagnosis.FindingCode} lists all kinds.
 *   <li>A <em>step</em> is one line of advice. It may end in a raftctl command. It may also name a
 *       <em>deed</em>: something to do outside raftctl, such as starting a node, as a value that a
 *       program can act on.
 *   <li>A <em>cause</em> is a group of findings that are reported as one: a root finding, those
 *       that it explains, and the same finding on other nodes.
 * </ul>
 *
 * <h2>An example</h2>
 *
 * <p>Of three voters, n2 and n3 refuse connections. The view has three reasons: UNREACHABLE for
 * each of the two, and NO_QUORUM. Each becomes a finding. The two UNREACHABLE findings carry the
 * same error, so they form one cause. {@code FindingCode} says that a failed voter explains
 * NO_QUORUM, so that finding joins the same cause, and contributes its advice to start a node. The
 * cause is then printed as "n2 and n3 are unreachable: connection refused", followed by "next:
 * start raftd on n2 or n3 (one is enough), then: raftctl wait leader".
 *
 * <h2>Adding a health condition</h2>
 *
 * <ol>
 *   <li>If the nodes do not report the fact yet, add a field to {@code Status} in
 *       {@code client.proto}, and fill it in the daemon's {@code StatusReport}. That class gets
 *       measurements from {@code Gauges} and {@code NodeGauges}, and Raft's state from
 *       {@code NodeStatus} and {@code StatusReader}. Nodes of the previous release leave the field
 *       unset, so its default must mean "no problem".
 *   <li>Add a row to {@code FindingCode}. A warning makes the cluster degraded, while a note
 *       changes no exit code. Mark the row as {@code lasting} if {@code wait healthy} should not
 *       wait for it.
 *   <li>Write the rule in {@code Rules}, and list it there.
 *   <li>Test it, as {@code FindingCodeTest} demands, and describe it in the manual.
 * </ol>
 *
 * <p>The commands and the dashboard need no change. A problem that only {@code doctor} should
 * mention belongs in one of its checks instead.
 */
@NullMarked
package io.raftctl.diagnosis;

import org.jspecify.annotations.NullMarked;
