package io.raftctl.cluster.timeline;

import io.raftctl.cluster.timeline.NodeIntervals.Fault;
import io.raftctl.cluster.timeline.OutageFactor.Kind;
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
 * Finds the faults that kept the voters from having a leader, between the loss of one leader and
 * the next election. Each fault is an {@link OutageFactor}, such as "n2 was down" or "n1 was cut
 * off from n3". The evidence is the nodes' <i>journals</i>: the lists of events, such as votes and
 * restarts, that each node records. The constructor works in four steps:
 *
 * <ol>
 *   <li>Collect the faults that are recorded directly: what happened to the lost leader, and the
 *       times in which a voter's own journal shows it down, paused or with a faulty disk.
 *   <li>Find the requests that got no answer: the heartbeats that the leader sent before it lost
 *       its quorum, and the candidates' requests for pre-votes.
 *   <li>Explain each missing answer by the journal of the node that did not answer. If the journal
 *       shows a fault, that fault is the reason. If the journal does not cover that time, the node
 *       is reported as <i>silent</i>, unless it is known to have had some other fault. If the
 *       journals show that both nodes were running, the network link between them was broken.
 *   <li>Blame the broken links on as few nodes as possible, which count as <i>cut off</i>.
 * </ol>
 *
 * <p>For example, the leader n1 gets no answers from n2 and n3, and steps down. n2's journal shows
 * that it was stopped. n3's journal shows that it was running and campaigning, without an answer
 * from n1. The result is "n2 was stopped" and "n1 was cut off from n3".
 *
 * <p>Step 3 has one difficulty. A node's process can be <i>paused</i>, as in a long garbage
 * collection. The node does not record a pause of 2 s or less, and such a pause looks just like a
 * broken link. So a link is blamed only if, for {@link #BRIEF_MS} after the request, neither node
 * answered the other and neither had a fault.
 *
 * <p>{@link #all} returns the faults that were found, {@link #first} those that began the outage,
 * and {@link #overcome} those whose end allowed the next election.
 */
final class Obstacles {
    /**
     * How long an answer to a request may take before it counts as missing. A node that has just
     * started or recovered is also allowed this time to connect to its peers.
     */
    private static final long SETTLING_MS = 900;

    /**
     * The longest time for which a node can seem silent because of a pause that its journal does
     * not show. It is the sum of the longest pause that is not recorded (2 s), and the time until
     * the node next asks for votes.
     */
    private static final long BRIEF_MS = 4000;

    /**
     * The kinds of fault that explain why a node did not answer. A stalled disk is among them,
     * because a node that has voted sends nothing until its vote is fsynced.
     */
    private static final Set<Kind> ABSENT = Set.of(
            Kind.DOWN, Kind.STOPPED, Kind.PAUSED, Kind.SILENT, Kind.DISK_STALLED, Kind.DAMAGED);

    private final LeaderLoss loss;
    private final AlignedJournals journals;
    private final long fromMs;
    private final long toMs;
    /** The faults that were found, in the order of their discovery. */
    private final Set<OutageFactor> found = new LinkedHashSet<>();
    /**
     * The faults that the voters' own journals show to have ended by the next election. See
     * {@link #readFaults} for which of them count.
     */
    private final Set<OutageFactor> over = new LinkedHashSet<>();
    /**
     * For each node, the peers to which its connection was broken. {@link #blameLinks} turns these
     * entries into faults, and removes them.
     */
    private final Map<String, Set<String>> brokenLinks = new TreeMap<>();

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
            // The leader lost all other voters at once, yet it was in contact with one of them
            // again moments later. So the leader itself may have had a pause that was too short to
            // be recorded. Blame neither the network nor the voters that were in contact again.
            brokenLinks.clear();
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
     * Collects the faults that a voter's own journal shows for the time without a leader. A fault
     * is added to {@link #found} if it overlaps that time by at least {@link Outage#SHORTEST_MS}. A
     * fault that had ended by the next election is added to {@link #over} if it is in
     * {@code found}, or if it ended at most {@code SHORTEST_MS} before the election.
     *
     * <p>A crash is not recorded, so a voter counts as down from its last event until its next
     * start. That is a safe guess here, because a running voter without a leader would soon have
     * recorded an election timeout.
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
     * Finds the voters that did not answer a candidate's requests for pre-votes, and calls
     * {@link #unanswered} to explain each case. A candidate's journal leaves out most repeated
     * answers. But between two recorded attempts, it has at least one answer from every voter that
     * kept answering, so a voter with none did not answer. This method also adds a fault for each
     * voter that refused its pre-vote because of a stalled disk or a lost log.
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

    /**
     * Explains a request that got no answer. The node {@code asker} sent it at {@code askedMs}, and
     * {@code voter} had not answered by {@code dueMs}. This method adds either a fault of the voter
     * to {@link #found}, or the pair of nodes to {@link #brokenLinks}. It adds nothing if the
     * journals leave the reason open.
     */
    private void unanswered(String asker, String voter, long askedMs, long dueMs) {
        Kind absence = absence(voter, askedMs, dueMs);
        // A missing answer proves something only if the asking node was working itself. If that
        // node had just started or recovered, it may have asked before it was connected.
        boolean asked = absence(asker, askedMs, dueMs) == null;
        if (absence != null && (asked || absence != Kind.SILENT)) {
            found.add(new OutageFactor(voter, absence));
        } else if (asked
                && !spokeSoon(asker, voter, askedMs)
                && !failsSoon(asker, askedMs)
                && !failsSoon(voter, askedMs)) {
            brokenLinks.computeIfAbsent(asker, node -> new TreeSet<>()).add(voter);
            brokenLinks.computeIfAbsent(voter, node -> new TreeSet<>()).add(asker);
        }
    }

    /**
     * Returns whether the two nodes were in contact again soon after {@code silentMs}, the time of
     * a request that got no answer. That is the case if either node answered the other's request
     * for a vote or pre-vote within {@link #BRIEF_MS}. The silence may then have been a pause that
     * was too short to be recorded, so the network must not be blamed.
     *
     * <p>Normally an answer counts only if its receiver has recorded it. If the journal of
     * {@code other} does not cover that time, it is enough that {@code one} has recorded sending an
     * answer, because the answer may have arrived.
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
     * Returns whether the node had a fault that kept it from answering, at any time in the
     * {@link #BRIEF_MS} after {@code timeMs}. If so, a request that went unanswered at
     * {@code timeMs} must not be blamed on the network, for two reasons. The node had no chance to
     * show soon afterwards that its connection works. And if the fault is a stalled disk, the stall
     * may have begun earlier than the journal says.
     */
    private boolean failsSoon(String node, long timeMs) {
        return journals.faults(node, timeMs, timeMs + BRIEF_MS).stream()
                .anyMatch(fault -> ABSENT.contains(fault.kind()));
    }

    /**
     * Returns the fault that kept a node from answering between {@code askedMs} and {@code dueMs}.
     * Returns SILENT if the node has no journal for that time, and null if its journal shows that
     * it was running.
     */
    private @Nullable Kind absence(String node, long askedMs, long dueMs) {
        return journals.faults(node, askedMs - SETTLING_MS, dueMs).stream()
                .map(Fault::kind)
                .filter(ABSENT::contains)
                .findFirst()
                .orElse(journals.covers(node, askedMs) ? null : Kind.SILENT);
    }

    /**
     * Turns the broken links into faults of as few nodes as it can. It reports the node with the
     * most broken links as cut off, removes those links, and repeats. In a tie, it picks the former
     * leader. For example, broken links from n1 to n2 and from n1 to n3 become "n1 was cut off from
     * n2 and n3".
     */
    private void blameLinks() {
        while (!brokenLinks.isEmpty()) {
            Map.Entry<String, Set<String>> worst = Collections.max(
                    brokenLinks.entrySet(),
                    Comparator.<Map.Entry<String, Set<String>>>comparingInt(
                                    links -> links.getValue().size())
                            .thenComparing(links -> links.getKey().equals(loss.former.leader())));
            String node = worst.getKey();
            found.add(new OutageFactor(node, Kind.CUT_OFF, List.copyOf(worst.getValue())));
            brokenLinks.remove(node);
            brokenLinks.values().forEach(peers -> peers.remove(node));
            brokenLinks.values().removeIf(Set::isEmpty);
        }
    }

    List<OutageFactor> all() {
        return List.copyOf(found);
    }

    /**
     * Returns the faults that began the outage, that is, the time without commits. If the leader
     * itself failed, the result is that one failure. If the leader lost its quorum, the result is
     * the faults of the last voters to fall silent, or the broken links to those voters. Voters
     * that had fallen silent earlier are left out, because the leader could still commit without
     * them.
     */
    List<OutageFactor> first() {
        String leader = loss.former.leader();
        if (loss.fate() != null) {
            return found.stream()
                    .filter(factor -> factor.node().equals(leader))
                    .limit(1)
                    .toList();
        }
        if (loss.silent().isEmpty() && loss.isCertain()) {
            // The leader stepped down although it had neither failed nor lost its quorum, as in a
            // transfer of leadership. The outage was then caused by whatever kept a successor from
            // winning: broken links, and the faults that voters had when the leader stepped down.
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
        // The journals do not explain why the voters were silent.
        return List.of(new OutageFactor(leader, Kind.UNANSWERED, loss.silent()));
    }

    private static boolean separates(OutageFactor factor, String one, String other) {
        return factor.node().equals(one) && factor.peers().contains(other);
    }

    /**
     * Returns the faults whose end made the election {@code next} possible. Only faults of nodes
     * that voted for the winner count. There are three kinds. The first is a fault that, according
     * to the node's journal, had ended by the election. The second is an unexplained silence of the
     * node, which was over when the node voted. The third is a broken link between the winner and a
     * node that voted for it, because that link must have worked again for the vote.
     */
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
