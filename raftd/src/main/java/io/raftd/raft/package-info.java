/**
 * The consensus core: a deterministic, single-threaded implementation of Raft. It performs no I/O,
 * reads no clock and logs nothing. Start reading at {@link io.raftd.raft.Raft}.
 *
 * <p>The caller drives the core in turns. In each turn the caller sets the time, passes in any
 * number of inputs, and takes one {@link io.raftd.raft.model.Ready} that says what to send, store
 * and apply. Time stands still during a turn.
 *
 * <pre>
 *   advance, then step, propose, readIndex, persisted, fetched, ...
 *     |
 *   Raft
 *     +- Role                   Follower, PreCandidate, Candidate or Leader
 *     |    Leader has           Progress (per peer), LeaderReads, SnapshotTransfers
 *     +- Election               campaigns and votes
 *     +- Replication            accepts entries and snapshots as a follower
 *     +- Rebuilding             recovers from a lost log
 *     +- RaftLog                holds the terms and the newest entries
 *     +- ConfigurationHistory   holds the membership at each index
 *     +- ApplyQueue             hands out committed entries
 *     +- Outbox                 holds messages until term and vote are durable
 *     |
 *   Ready: messages, write, committed, reads, fetches, events
 * </pre>
 *
 * <h2>Glossary</h2>
 *
 * <ul>
 *   <li>The <i>hard state</i> is the current term and vote.
 *   <li>Data is <i>durable</i> once the caller has reported that it is fsynced.
 *   <li>A <i>fetch</i> is a disk read of entries that are no longer in memory.
 *   <li>A <i>round</i> is a numbered heartbeat to all peers. Replies from a quorum prove that the
 *       sender was still the leader when the round began.
 *   <li><i>Cluster time</i> is the clock with which leaders stamp entries. It never goes backwards,
 *       and it stops while there is no leader.
 * </ul>
 *
 * <p>Section numbers such as (3.6.1) refer to Diego Ongaro's dissertation, "Consensus: Bridging
 * Theory and Practice". Figure 2 of the Raft paper by Ongaro and Ousterhout summarizes the
 * algorithm. See also {@code raftd/docs/consensus.md}.
 */
@NullMarked
package io.raftd.raft;

import org.jspecify.annotations.NullMarked;
