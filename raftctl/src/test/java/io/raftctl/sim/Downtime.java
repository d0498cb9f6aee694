package io.raftctl.sim;

import static io.raftd.sim.SimPlan.MILLISECOND;

import io.raftd.node.NodeStatus;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ElectionResult;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.ReplicaId;
import io.raftd.sim.ElectionInvariants;
import io.raftd.sim.SimNode;
import io.raftd.sim.Simulator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Watches a simulated cluster, and records when it really could not commit. Times are in ms. */
final class Downtime {
    private static final long STEP_MS = 100;

    /** How long a node must outlive the start of an outage to notice it. */
    private static final long NOTICE_MS = 3500;

    private final Truth truth;
    private final Simulator world;
    private final List<Period> periods = new ArrayList<>();
    private final NavigableSet<Long> commitTimes = new TreeSet<>();
    private final Map<SimNode, ReplicaId> disks = new HashMap<>();
    private final Map<SimNode, Integer> starts = new HashMap<>();
    private final Map<SimNode, Long> startedAt = new HashMap<>();
    private final Set<SimNode> lostEvents = new HashSet<>();
    private final Set<SimNode> badDisks = new HashSet<>();
    private List<SimNode> working = List.of();
    private @Nullable Period open;
    private @Nullable SimNode lastElected;
    private long term;
    private long electedTerm;
    private long committed;
    private long slowFrom = Long.MAX_VALUE;
    private long slowUntil;

    /** A time without commits, from the last term that could commit to the next. */
    static final class Period {
        long from;
        long to;
        long firstTerm;
        /** The size of the smallest group of voters of which a majority was needed. */
        int fewestVoters = Integer.MAX_VALUE;

        long lastTerm = Long.MAX_VALUE;
        final Set<SimNode> voters = new HashSet<>();
        final Set<SimNode> troubled = new HashSet<>();
        final Set<SimNode> troubledAtFirst = new HashSet<>();
        final Set<SimNode> down = new HashSet<>();
        final Set<SimNode> paused = new HashSet<>();
        final Set<Set<SimNode>> apart = new HashSet<>();
        /** The voters that worked until it began, and ran long enough to notice. */
        final Set<SimNode> witnesses = new HashSet<>();
        /** The nodes that went on leading. Only they can tell that nothing committed. */
        final Set<SimNode> leaders = new HashSet<>();

        /** The last election in it, or null. */
        @Nullable
        ElectionResult election;

        /** The nodes that succeeded themselves as the leader in it. */
        final Set<SimNode> reelected = new HashSet<>();

        /** Whether the leader stepped down right after it, too soon to record what ended it. */
        boolean endsTerm;

        long length() {
            return to - from;
        }

        boolean isOver() {
            return lastTerm != Long.MAX_VALUE;
        }

        @Override
        public String toString() {
            return length() + " ms from " + from + " ms on, in term " + firstTerm;
        }
    }

    Downtime(Truth truth) {
        this.truth = truth;
        world = truth.world();
        world.events().after(0, this::sample);
        world.observe((node, event) -> {
            if (event instanceof Event.LeaderElected elected) {
                electedTerm = event.term();
                if (open != null) {
                    open.election = elected.result();
                    if (node == lastElected) {
                        open.reelected.add(node);
                    }
                }
                lastElected = node;
            } else if (event instanceof Event.SteppedDown && !periods.isEmpty()) {
                Period last = periods.getLast();
                last.endsTerm |= last.isOver()
                        && world.events().now() / MILLISECOND - last.to <= NOTICE_MS / 2;
            }
        });
    }

    List<Period> periods() {
        return periods;
    }

    /** Returns whether all that the node has ever recorded can be read now. */
    boolean hasJournal(SimNode node) {
        return truth.answers(node) && !hasBadDisk(node) && !lostEvents.contains(node);
    }

    /** With slow disks or links, no sharp line divides an outage from a slow commit. */
    boolean wasSlow(long from, long to) {
        return from <= slowUntil + NOTICE_MS && to >= slowFrom;
    }

    /** Returns the longest part of this time in which no new entry was committed. */
    long longestWithoutCommit(long from, long to) {
        long longest = 0;
        long last = from;
        for (long time : commitTimes.subSet(from, to)) {
            longest = Math.max(longest, time - last);
            last = time;
        }
        return Math.max(longest, to - last);
    }

    private static boolean isFull(SimNode node) {
        return node.files().space().isFull();
    }

    private static boolean hasBadDisk(SimNode node) {
        return node.isDiskHung() || node.diskLatency() > SimNode.DISK_LATENCY;
    }

    private void sample() {
        world.events().after(STEP_MS * MILLISECOND, this::sample);
        long now = world.events().now() / MILLISECOND;
        if (truth.isSlow()) {
            slowFrom = Math.min(slowFrom, now);
            slowUntil = now;
        }
        List<SimNode> restarted = world.nodes().stream()
                .filter(node -> node.starts() != starts.getOrDefault(node, 0))
                .toList();
        world.nodes().forEach(node -> watchJournal(node, restarted.contains(node)));
        restarted.forEach(node -> startedAt.put(node, now));
        SimNode leader = world.leader();
        // A leader that commits its own removal comes and goes between two samples.
        boolean advanced = world.invariants().committedIndex() > committed;
        boolean left = leader == null && open != null && electedTerm > term && advanced;
        committed = world.invariants().committedIndex();
        if (left) {
            commits(electedTerm, List.of());
        } else if (leader != null && canCommit(leader) && (advanced || !stillWaits(leader))) {
            commits(
                    status(leader).term(),
                    world.nodes().stream()
                            .filter(node -> truth.isVoter(node) && follows(node, leader))
                            .toList());
        } else if (term > 0) {
            if (open == null) {
                open = new Period();
                open.from = now;
                open.firstTerm = term;
                working.stream().filter(this::stillVotes).forEach(open.witnesses::add);
                // The leader may not have missed them yet when it lost the last voter.
                world.nodes().stream()
                        .filter(node -> node.starts() > 1
                                && now - startedAt.getOrDefault(node, 0L) <= NOTICE_MS / 2)
                        .forEach(open.down::add);
                periods.add(open);
            }
            open.to = now;
            extend(open, restarted);
        }
        // An entry from before a disk filled up may still commit, while all new ones are refused.
        if (advanced && (open == null || world.nodes().stream().noneMatch(Downtime::isFull))) {
            commitTimes.add(now);
        }
    }

    /** A demotion takes effect on a node as soon as it has the entry, committed or not. */
    private boolean stillVotes(SimNode node) {
        NodeStatus own = node.lastStatus();
        Configuration known = own == null ? null : own.membership().configuration();
        return truth.isVoter(node) && (own == null || known == null || known.isVoter(own.self()));
    }

    private void commits(long inTerm, List<SimNode> voters) {
        term = inTerm;
        working = voters;
        if (open != null) {
            open.lastTerm = term;
            open = null;
        }
    }

    private static NodeStatus status(SimNode running) {
        return Objects.requireNonNull(running.status());
    }

    private void watchJournal(SimNode node, boolean restarted) {
        starts.put(node, node.starts());
        // A hung disk may return only to fail the writes that have waited for it.
        boolean hadBadDisk = badDisks.remove(node);
        if (hasBadDisk(node)) {
            badDisks.add(node);
        }
        ReplicaId disk = node.status() == null ? null : node.status().self();
        if (disk != null && !disk.equals(disks.computeIfAbsent(node, first -> disk))
                || (hadBadDisk || hasBadDisk(node)) && (restarted || !node.isUp())) {
            lostEvents.add(node);
        }
    }

    private void extend(Period period, List<SimNode> restarted) {
        truth.voters().forEach(voter -> period.voters.add(truth.machine(voter)));
        period.fewestVoters = truth.configurations()
                .flatMap(c -> Stream.concat(Stream.of(c.current()), Stream.ofNullable(c.old())))
                .map(group -> group.voters().size())
                .reduce(period.fewestVoters, Math::min);
        List<SimNode> moved = truth.configurations()
                .flatMap(c -> c.members().stream())
                .filter(member -> !member.address().equals(truth.machine(member).address()))
                .map(truth::machine)
                .toList();
        for (SimNode node : world.nodes()) {
            if (!truth.answers(node) || restarted.contains(node)) {
                period.down.add(node);
            }
            if (node.isPaused()) {
                period.paused.add(node);
            }
            if (!period.troubled.contains(node)
                    && (period.down.contains(node) || truth.isTroubled(node))) {
                period.troubled.add(node);
            }
            for (SimNode other : world.nodes()) {
                if (other != node && (moved.contains(node) || !truth.areLinked(node, other))) {
                    period.apart.add(Set.of(node, other));
                }
            }
        }
        if (period.length() <= NOTICE_MS) {
            period.witnesses.removeAll(period.down);
            period.troubledAtFirst.addAll(period.troubled);
        }
        if (period.length() > NOTICE_MS / 2
                && world.leader() != null
                && truth.answers(world.leader())) {
            period.leaders.add(world.leader());
        }
    }

    /** Returns whether an outage goes on although a quorum is back, which must first catch up. */
    private boolean stillWaits(SimNode leader) {
        return open != null
                && status(leader).log().lastIndex() > status(leader).log().commitIndex();
    }

    private boolean canCommit(SimNode leader) {
        return truth.answers(leader)
                && !truth.isLogFull(leader)
                && ElectionInvariants.isMajority(
                        Objects.requireNonNull(status(leader).membership().configuration()),
                        replica -> {
                            SimNode node = world.node(replica.node());
                            return truth.answers(replica)
                                    && follows(node, leader)
                                    && !node.isDiskHung()
                                    && canBeFed(node, leader)
                                    && !lacksSpace(node, leader)
                                    && !truth.isLogFull(node);
                        });
    }

    /** A node refuses entries for a while before it raises its alarm. */
    private static boolean lacksSpace(SimNode node, SimNode leader) {
        long commit = status(leader).log().commitIndex();
        return isFull(node)
                && status(node).log().lastIndex() <= commit
                && commit < status(leader).log().lastIndex();
    }

    /** A leader needs its own disk to send old entries. */
    private static boolean canBeFed(SimNode node, SimNode leader) {
        return !leader.isDiskHung()
                || status(node).log().lastIndex() >= status(leader).log().commitIndex();
    }

    private boolean follows(SimNode node, SimNode leader) {
        return truth.answers(node)
                && status(leader).self().equals(status(node).leader())
                && truth.areLinked(node, leader);
    }
}
