/**
 * Works out what is wrong with a cluster and what to do about it. The input is a <em>view</em>
 * ({@code ClusterView}): the status that each node gave when raftctl last asked. For {@code doctor}
 * and the dashboard, the view also has a <em>past</em>: earlier polls and the event journals.
 * Nothing here does I/O. {@link io.raftctl.cluster.diagnosis.Assessment} is the one entry, and
 * {@code status}, {@code health}, {@code wait}, {@code doctor} and the dashboard print parts of its
 * result.
 *
 * <h2>Terms</h2>
 *
 * <ul>
 *   <li>A <em>finding</em> is one problem, with its advice.
 *       {@link io.raftctl.cluster.diagnosis.FindingCode} lists all kinds.
 *   <li>A <em>reason</em> is a finding that keeps the cluster from being healthy now. The reasons
 *       come from {@code ClusterCheck}, {@code MemberCheck}, {@code AlarmCheck}, and the checks for
 *       conflicting timers and for two leaders in one term.
 *   <li>A <em>rule</em> finds risks and recent trouble. They are warnings or notes, and leave the
 *       health alone. {@code Rule} lists all rules.
 *   <li>A <em>step</em> is one line of advice. It may end in a raftctl command. It may also name a
 *       <em>manual action</em>: something to do outside raftctl, such as starting a node, as a
 *       value that a program can act on.
 *   <li>A <em>cause</em> is a group of findings that are reported as one: a root finding, those
 *       that it explains, and the same finding on other nodes.
 * </ul>
 *
 * <h2>An example</h2>
 *
 * <p>Of three voters, n2 and n3 refuse connections. There are three findings: UNREACHABLE for each
 * of the two, and NO_QUORUM. The two UNREACHABLE findings carry the same error, so they form one
 * cause. {@code FindingCode} says that a failed voter explains NO_QUORUM, so that finding joins the
 * same cause, and contributes its advice to start a node. The cause is then printed as "n2 and n3
 * are unreachable: connection refused", followed by "next: start raftd on n2 or n3 (one is enough),
 * then: raftctl wait leader".
 *
 * <p>{@code raftd/docs/extending.md} says how to add a finding.
 */
@NullMarked
package io.raftctl.cluster.diagnosis;

import org.jspecify.annotations.NullMarked;
