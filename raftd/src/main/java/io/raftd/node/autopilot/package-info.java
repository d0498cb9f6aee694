/**
 * The autopilot changes the cluster's members without an operator. It admits new nodes, replaces
 * members that have lost their disks, updates the addresses of members that have moved, and lets
 * members with damaged files rebuild them.
 *
 * <p>A node that needs one of these things is an <i>applicant</i>. It keeps sending an
 * <i>application</i> to all members that it can find ({@link io.raftd.node.autopilot.Discovery}).
 * Each member answers with a <i>referral</i>, which lists the addresses that it knows, and keeps
 * track of the {@link io.raftd.node.autopilot.Applicants}. A <i>rival</i> of an applicant is
 * another running process with the same node id. A <i>staging</i> learner is one that the autopilot
 * has admitted and will make a voter.
 *
 * <p>On the leader, the {@link io.raftd.node.autopilot.Rules} choose the next step for each
 * applicant, a {@link io.raftd.node.autopilot.Task}. The {@link io.raftd.node.autopilot.Autopilot}
 * submits one change at a time, with the same safety checks as for an operator's request. Whatever
 * the next leader must know, such as which learners are staging, is stored in the configuration.
 *
 * <p>For example, voter n3 loses its disk and restarts with an empty data directory. It sends its
 * application to n1 and n2. The leader n1 waits until the old n3 has not been connected to any
 * member for 10 s, and adds the new n3 as a staging learner. Once that learner has caught up, n1
 * replaces the old voter with it. If the old n3 were still running somewhere, it would be a rival,
 * and the task would stay blocked.
 *
 * <p>Time is counted in <i>ticks</i> of 500 ms. A pause of this process counts as one tick however
 * long it lasts, so it is not mistaken for the silence of another process.
 */
@NullMarked
package io.raftd.node.autopilot;

import org.jspecify.annotations.NullMarked;
