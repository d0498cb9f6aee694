/**
 * Combines the event journals of several nodes, without any I/O. {@code EventOrder} merges them
 * into one timeline. {@link io.raftctl.events.timeline.ElectionHistory} explains the time from each
 * {@code WonElection} to the next in three stages, none of which revises an earlier one:
 *
 * <ol>
 *   <li>Align the clocks. {@code JournalSpan} cuts a journal where its clock jumped, and
 *       {@code AlignedJournals} puts the spans on the next winner's clock.
 *   <li>Derive the intervals. {@code NodeIntervals} has each node's faults, {@code Stalls} the
 *       times in which the leader could not commit, and {@code LeaderLoss} the end of its
 *       leadership.
 *   <li>Read them. {@code BetweenElections} gives the outages, {@code Obstacles} the faults behind
 *       them, and {@code ElectionCause} the reason for the election.
 * </ol>
 *
 * <p>Journals may be missing or incomplete. What they do not decide is reported as unknown.
 */
@NullMarked
package io.raftctl.events.timeline;

import org.jspecify.annotations.NullMarked;
