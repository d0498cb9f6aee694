/**
 * Explains a cluster's elections and outages from the nodes' journals, without any I/O.
 *
 * <p>A <i>journal</i> is one node's list of events, such as votes and restarts, with times from
 * that node's own clock. A <i>span</i> is a part of a journal in which the clock did not jump and
 * no event was dropped. A journal <i>covers</i> a time if it has events from before and after it.
 * An <i>outage</i> is a time in which nothing could commit, either because there was no leader, or
 * because the leader was in a <i>stall</i>: it stayed leader but could not commit. A <i>factor</i>
 * is something that began, prolonged or ended an outage, such as "n2 was down".
 *
 * <p>{@code JournalCopies} completes the journals with the copies that other members keep, and
 * {@code EventOrder} merges them into one timeline.
 * {@link io.raftctl.cluster.timeline.ElectionHistory} then explains the time from each
 * {@code WonElection} to the next in three stages, none of which revises an earlier one:
 *
 * <ol>
 *   <li>Align the clocks. {@code JournalSpan} cuts the journals into spans, and
 *       {@code AlignedJournals} converts their times to the clock of the next election's winner.
 *   <li>Derive intervals of time. {@code NodeIntervals} finds when each node was down, paused or
 *       otherwise faulty, {@code Stalls} when the leader could not commit, and {@code LeaderLoss}
 *       when its leadership ended.
 *   <li>Draw conclusions. {@code BetweenElections} finds the outages, {@code Obstacles} the faults
 *       that kept the voters from having a leader, and {@code ElectionCause} the reason for the
 *       election.
 * </ol>
 *
 * <p>For example, n1 leads term 4 while n3 is stopped, and crashes at 12:00:00. n2 asks for
 * pre-votes in vain, until n3 is started at 12:00:20 and n2 wins term 5 at 12:00:21. n3 recorded
 * its vote at 12:00:26, so stage 1 moves n3's events back by 5 s. Stage 2 finds that n3 was stopped
 * until 12:00:20, and that n2 had no leader for 21 s. Stage 3 reports an outage of 21 s that began
 * because n1 was down, was prolonged because n3 was stopped, and ended when n3 was started and n2
 * was elected.
 *
 * <p>Journals may be missing or incomplete. Whatever they do not show is reported as unknown. This
 * package may lose rules but gains none, because "unknown" is a right answer.
 */
@NullMarked
package io.raftctl.cluster.timeline;

import org.jspecify.annotations.NullMarked;
