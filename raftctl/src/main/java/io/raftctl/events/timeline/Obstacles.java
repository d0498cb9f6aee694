package io.raftctl.events.timeline;

import io.raftctl.events.timeline.NodeIntervals.Fault;
import io.raftctl.events.timeline.OutageFactor.Kind;
import io.raftd.names.EventType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds what kept the voters from having a leader. If one did not answer another, its own journal
 * decides why: it was down, paused or stalled, or else it ran, and the link between the two was at
 * fault.
 */
final class Obstacles {
    /**
     * An answer may be this late, and a node that has just started may take this long to connect.
     */
    private static final long SETTLING_MS = 900;

    /** The longest pause that a node does not record, plus the wait for its next campaign. */
    private static final long BRIEF_MS = 4000;

    /**
     * The faults that explain a silence. After a vote, a node sends nothing until its fsync ends.
     */
    private static final Set<Kind> ABSENT = Set.of(
            Kind.DOWN, Kind.STOPPED, Kind.PAUSED, Kind.SILENT, Kind.DISK_STALLED, Kind.DAMAGED);

    private final LeaderLoss loss;
    private final AlignedJournals journals;
    private final long fromMs;
    private final long toMs;
    private final Set<OutageFactor> found = new LinkedHashSet<>();
    private final Set<OutageFactor> over = new LinkedHashSet<>();
    private final Map<String, Set<String>> apart = new TreeMap<>();

    Obstacles(LeaderLoss loss, AlignedJournals journals, JournalCoverage coverage, long toMs) {
        this.loss = loss;
        this.journals = journals;
        this.fromMs = loss.timeMs();
        this.toMs = toMs;
        Kind fate = loss.fate();
        if (fate != null) {
            found.add(new OutageFactor(loss.former.leader(), fate));
        }
        loss.voters.forEach(this::readFaults);
        for (String voter : loss.silent()) {
            unanswered(loss.former.leader(), voter, loss.lastCommitMs(), dueAtLeaderMs());
        }
        if (loss.silent().size() == loss.voters.size() - 1
                && loss.silent().stream()
                        .anyMatch(voter ->
                                spokeSoon(loss.former.leader(), voter, loss.lastCommitMs()))) {
            // The leader has missed even a voter that was there, so it may have paused itself.
            apart.clear();
            found.removeIf(factor -> factor.kind() == Kind.SILENT
                    && spokeSoon(loss.former.leader(), factor.node(), loss.lastCommitMs()));
        }
        readCampaigns(coverage);
        Set<String> explained = found.stream()
                .filter(factor -> factor.kind() != Kind.SILENT)
                .map(OutageFactor::node)
                .collect(Collectors.toSet());
        found.removeIf(factor -> factor.kind() == Kind.SILENT && explained.contains(factor.node()));
        blameLinks();
    }

    /**
     * Adds the faults in a voter's own journal. A long gap before a start counts, because a running
     * voter without a leader soon records something.
     */
    private void readFaults(String voter) {
        for (Fault fault : journals.faults(voter, fromMs, toMs)) {
            OutageFactor factor =
                    new OutageFactor(voter, fault.kind() == Kind.SILENT ? Kind.DOWN : fault.kind());
            if (fault.kind() != Kind.SILENT
                    && (loss.isDated() || fault.toMs() <= toMs)
                    && Math.min(toMs, fault.toMs()) - Math.max(fromMs, fault.fromMs())
                            >= Outage.SHORTEST_MS) {
                found.add(factor);
            }
            if (fault.toMs() <= toMs + (fault.kind() == Kind.DOWN ? 0 : SETTLING_MS)
                    && (found.contains(factor) || fault.toMs() >= toMs - Outage.SHORTEST_MS)) {
                over.add(factor);
            }
        }
    }

    /**
     * Adds the voters that ignored a campaign. Between two recorded attempts, a journal has an
     * answer from every voter that kept answering.
     */
    private void readCampaigns(JournalCoverage coverage) {
        NodeEvent attempt = null;
        Set<String> missing = new TreeSet<>();
        for (NodeEvent e : journals.events()) {
            String voter = e.voter();
            if (e.timeMs() < fromMs
                    || e.timeMs() > toMs
                    || e.is(EventType.STARTED)
                    || e.is(EventType.ROLE_CHANGED) && "precandidate".equals(e.from())) {
                attempt = null;
            } else if (e.is(EventType.PREVOTE_REQUESTED) && loss.voters.contains(e.node())) {
                if (attempt != null && attempt.node().equals(e.node())) {
                    for (String each : missing) {
                        unanswered(
                                e.node(), each, attempt.timeMs(), attempt.timeMs() + SETTLING_MS);
                    }
                }
                attempt = e;
                missing.addAll(loss.voters);
                missing.remove(e.node());
                missing.removeIf(each -> coverage.lackedVoter(e, each));
                missing.removeIf(each -> loss.isRemoved() && each.equals(loss.former.leader()));
            } else if (e.is(EventType.PREVOTE) && voter != null) {
                missing.remove(voter);
                if ("disk_stalled".equals(e.reason())) {
                    found.add(new OutageFactor(voter, Kind.DISK_STALLED));
                } else if ("rebuilding".equals(e.reason())) {
                    found.add(new OutageFactor(voter, Kind.REBUILDING));
                }
            }
        }
    }

    /** Returns by when the voters should have answered the leader's last heartbeat. */
    private long dueAtLeaderMs() {
        return Math.max(fromMs, loss.lastCommitMs() + SETTLING_MS);
    }

    private void unanswered(String asker, String voter, long askedMs, long dueMs) {
        Kind absence = absence(voter, askedMs, dueMs);
        // A node that has just come back may have asked before it was connected.
        boolean asked = absence(asker, askedMs, dueMs) == null;
        if (absence != null && (asked || absence != Kind.SILENT)) {
            found.add(new OutageFactor(voter, absence));
        } else if (asked
                && !spokeSoon(asker, voter, askedMs)
                && !failsSoon(asker, askedMs)
                && !failsSoon(voter, askedMs)) {
            apart.computeIfAbsent(asker, node -> new TreeSet<>()).add(voter);
            apart.computeIfAbsent(voter, node -> new TreeSet<>()).add(asker);
        }
    }

    /**
     * Returns whether one node answered the other soon after a silence. The journals then do not
     * decide between the link and a pause that was too short to be recorded. If the journal of
     * {@code other} is missing, an answer that was sent to it may have arrived, and so counts.
     */
    private boolean spokeSoon(String one, String other, long silentMs) {
        boolean missing = !journals.covers(other, silentMs);
        return journals.events().stream()
                .filter(e -> silentMs < e.timeMs() && e.timeMs() <= silentMs + BRIEF_MS)
                .anyMatch(e -> one.equals(e.node()) && other.equals(e.voter())
                        || other.equals(e.node()) && one.equals(e.voter())
                        || missing && one.equals(e.voter()) && other.equals(e.candidate()));
    }

    /**
     * Returns whether a node failed too soon to show that its link works. A stall may also be dated
     * late.
     */
    private boolean failsSoon(String node, long timeMs) {
        return journals.faults(node, timeMs, timeMs + BRIEF_MS).stream()
                .anyMatch(fault -> ABSENT.contains(fault.kind()));
    }

    /** Returns why a node did not answer, or null if its journal shows that it ran. */
    private @Nullable Kind absence(String node, long askedMs, long dueMs) {
        return journals.faults(node, askedMs - SETTLING_MS, dueMs).stream()
                .map(Fault::kind)
                .filter(ABSENT::contains)
                .findFirst()
                .orElse(journals.covers(node, askedMs) ? null : Kind.SILENT);
    }

    /**
     * Blames the broken links on as few nodes as it can, by taking the one with the most broken
     * links in turn.
     */
    private void blameLinks() {
        while (!apart.isEmpty()) {
            Map.Entry<String, Set<String>> worst = Collections.max(
                    apart.entrySet(),
                    Comparator.<Map.Entry<String, Set<String>>>comparingInt(
                                    links -> links.getValue().size())
                            .thenComparing(links -> links.getKey().equals(loss.former.leader())));
            String node = worst.getKey();
            found.add(new OutageFactor(node, Kind.CUT_OFF, List.copyOf(worst.getValue())));
            apart.remove(node);
            apart.values().forEach(peers -> peers.remove(node));
            apart.values().removeIf(Set::isEmpty);
        }
    }

    List<OutageFactor> all() {
        return List.copyOf(found);
    }

    /** Returns the fault of the leader, or those of the last voters that it lost. */
    List<OutageFactor> first() {
        String leader = loss.former.leader();
        if (loss.fate() != null) {
            return found.stream()
                    .filter(factor -> factor.node().equals(leader))
                    .limit(1)
                    .toList();
        }
        if (loss.silent().isEmpty() && loss.isCertain()) {
            // The leader gave way, as in a transfer, and these faults left it without a successor.
            return found.stream()
                    .filter(factor -> factor.kind() == Kind.CUT_OFF
                            || journals.faults(factor.node(), fromMs, fromMs + SETTLING_MS).stream()
                                    .anyMatch(fault -> fault.kind() == factor.kind()))
                    .toList();
        }
        List<String> earlier = loss.silentBefore();
        List<OutageFactor> ofVoters = loss.silent().stream()
                .filter(voter -> !earlier.contains(voter))
                .flatMap(voter -> {
                    Kind absence = absence(voter, loss.lastCommitMs(), dueAtLeaderMs());
                    return absence != null
                            ? Stream.of(new OutageFactor(voter, absence))
                            : found.stream()
                                    .filter(factor -> separates(factor, leader, voter)
                                            || separates(factor, voter, leader));
                })
                .filter(factor -> factor.kind() != Kind.SILENT
                        || found.contains(factor)
                        || !spokeSoon(leader, factor.node(), loss.lastCommitMs()))
                .distinct()
                .toList();
        if (!ofVoters.isEmpty() || loss.silent().isEmpty()) {
            return ofVoters;
        }
        // A leader with a fault of its own is no witness to its links.
        List<OutageFactor> own = found.stream()
                .filter(factor -> factor.node().equals(leader) && ABSENT.contains(factor.kind()))
                .toList();
        // Otherwise either end may have paused, too briefly for its journal.
        return !own.isEmpty()
                ? own
                : List.of(new OutageFactor(leader, Kind.UNANSWERED, loss.silent()));
    }

    private static boolean separates(OutageFactor factor, String one, String other) {
        return factor.node().equals(one) && factor.peers().contains(other);
    }

    /** Returns the faults that had ended for the voters who elected the next leader. */
    List<OutageFactor> overcome(WonElection next) {
        List<OutageFactor> ended = new ArrayList<>(over);
        for (OutageFactor factor : found) {
            List<String> reached = factor.peers().stream()
                    .filter(peer -> factor.node().equals(next.leader())
                            ? next.votes().contains(peer)
                            : peer.equals(next.leader()))
                    .toList();
            if (!reached.isEmpty()
                    || factor.kind() == Kind.SILENT
                            && over.stream()
                                    .noneMatch(other -> other.node().equals(factor.node()))) {
                ended.add(new OutageFactor(factor.node(), factor.kind(), reached));
            }
        }
        ended.removeIf(factor -> !next.votes().contains(factor.node()));
        return ended;
    }
}
