package io.raftctl.dashboard.ui;

import com.google.protobuf.ByteString;
import io.raftctl.cluster.TrialRead;
import io.raftctl.cluster.timeline.NodeEvent;
import io.raftctl.cluster.view.ClockOffset;
import io.raftctl.cluster.view.ProbeResult;
import io.raftctl.dashboard.RecordedStatus;
import io.raftctl.dashboard.model.Poll;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.log.EntryValues;
import io.raftctl.log.RecentEntries;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.PeerStatus;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Advice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Builds polls of an imaginary cluster for dashboard tests. A poll holds the data that the
 * dashboard collects from all nodes for one refresh. The nodes are n1, n2 and so on, and n1 is the
 * initial leader.
 */
final class PollFixture {
    /** 12:03:04 on 2026-11-30, in UTC. */
    static final long NOON = 1_796_040_184_000L;

    private static final ByteString CLUSTER =
            Uuids.bytes(UUID.fromString("6b1f0c2e-5d0a-4c1e-9f55-2a4be1f7d001"));

    private final int size;
    private final Map<String, Status.Builder> statuses = new TreeMap<>();
    private final Map<String, String> silent = new LinkedHashMap<>();
    private final Set<String> unasked = new HashSet<>();
    private final List<NodeEvent> events = new ArrayList<>();
    private final Map<String, RecentEntries> logs = new LinkedHashMap<>();
    private final Map<String, Long> seqs = new LinkedHashMap<>();
    private @Nullable Long readUs = 840L;
    private final Map<String, Long> skews = new HashMap<>();
    private long now = NOON;

    PollFixture(int size) {
        this.size = size;
        for (int i = 1; i <= size; i++) {
            statuses.put("n" + i, status(i));
        }
        if (size > 0) {
            lead("n1", 3);
        }
    }

    private Status.Builder status(int i) {
        Status.Builder status = Status.newBuilder()
                .setNode("n" + i)
                .setDisk(disk(i))
                .setAddress("127.0.0.1:" + (7000 + i))
                .setCluster(CLUSTER)
                .setState("member")
                .setRole("follower")
                .setCommitIndex(120)
                .setAppliedIndex(120)
                .setFirstIndex(1)
                .setLastIndex(120)
                .setLastTerm(3)
                .setConfigIndex(1)
                .setLogBytes(48_321)
                .setDiskFreeBytes(12L << 30)
                .setForceP99Us(800 + 100 * i)
                .setOpsPerSecond(i == 1 ? 1234 : 0)
                .setStateDigest(0xfeed)
                .setDigestIndex(100)
                .setUptimeMs(11_000_000)
                .setVersion("1.0.0");
        for (int j = 1; j <= size; j++) {
            status.addVoters(MemberInfo.newBuilder()
                    .setNode("n" + j)
                    .setDisk(disk(j))
                    .setAddress("127.0.0.1:" + (7000 + j))
                    .setVoter(true));
        }
        return status;
    }

    private static ByteString disk(int i) {
        return Uuids.bytes(new UUID(0x1234_5678_0000_4000L + i, 0x9000_0000_0000_0000L + i));
    }

    /** Makes all nodes report the given leader and term. */
    PollFixture lead(String leader, long term) {
        statuses.forEach((node, status) -> status.clearPeers()
                .setRole(node.equals(leader) ? "leader" : "follower")
                .setTerm(term)
                .setVotedFor(leader)
                .setLeader(leader));
        for (String peer : statuses.keySet()) {
            if (!peer.equals(leader)) {
                status(leader).addPeers(peer(peer, 120));
            }
        }
        return this;
    }

    private PeerStatus.Builder peer(String node, long match) {
        return PeerStatus.newBuilder()
                .setNode(node)
                .setDisk(status(node).getDisk())
                .setMatchIndex(match)
                .setLastContactMs(12)
                .setRecentlyActive(true);
    }

    Status.Builder status(String node) {
        return Objects.requireNonNull(statuses.get(node));
    }

    PollFixture change(String node, Consumer<Status.Builder> change) {
        change.accept(status(node));
        return this;
    }

    /** Makes the node unreachable, both for the dashboard and for its peers. */
    PollFixture silence(String node, String error) {
        silent.put(node, error);
        for (Status.Builder status : statuses.values()) {
            status.getPeersBuilderList().stream()
                    .filter(peer -> peer.getNode().equals(node))
                    .forEach(peer -> peer.setRecentlyActive(false).setLastContactMs(12_400));
            if (!status.getNode().equals(node)) {
                status.addProblems(node + ": " + error);
            }
        }
        return this;
    }

    /** Leaves the node out of the polls, as if its first answer were still on its way. */
    PollFixture unasked(String node) {
        unasked.add(node);
        return this;
    }

    PollFixture askAll() {
        unasked.clear();
        return this;
    }

    PollFixture silenceAll() {
        statuses.keySet().forEach(node -> silent.put(node, "connection refused"));
        readUs = null;
        return this;
    }

    /** Makes the dashboard find the node's clock ahead by {@code ms}. */
    PollFixture skew(String node, long ms) {
        skews.put(node, ms);
        return this;
    }

    PollFixture pass(long ms) {
        now += ms;
        return this;
    }

    long now() {
        return now;
    }

    PollFixture read(@Nullable Long us) {
        readUs = us;
        return this;
    }

    /** Adds a journal event. {@code pairs} alternates field names and values. */
    PollFixture event(String node, String type, long term, @Nullable Object... pairs) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            Object value = pairs[i + 1];
            fields.put(
                    String.valueOf(pairs[i]),
                    value instanceof Integer n ? (Long) n.longValue() : value);
        }
        long seq = seqs.merge(node, 1L, Long::sum);
        events.add(new NodeEvent(now++, node, seq, type, term, fields));
        return this;
    }

    private PollFixture vote(String voter, String candidate, long term, @Nullable String reason) {
        for (String node : List.of(voter, candidate)) {
            event(
                    node,
                    "vote",
                    term,
                    "candidate",
                    candidate,
                    "voter",
                    voter,
                    "granted",
                    reason == null,
                    "reason",
                    reason);
        }
        return this;
    }

    /**
     * Adds the events of an election. First n2 leads term 2 and falls silent. Then n3 and n1
     * campaign, and n1 wins term 3.
     */
    PollFixture elect() {
        event("n2", "config_changed", 1, "voters", List.of("n1", "n2", "n3"));
        event(
                "n2",
                "leader_elected",
                2,
                "leader",
                "n2",
                "votes",
                List.of("n1", "n2"),
                "electionMs",
                7);
        event("n1", "leader_changed", 2, "leader", "n2");
        event("n2", "snapshot_taken", 2, "index", 100, "snapshotTerm", 2, "bytes", 8192);
        pass(61_000);
        event("n3", "election_timeout", 2, "leader", "n2", "silentMs", 1320);
        event("n3", "prevote_requested", 3, "lastIndex", 118, "lastTerm", 2);
        event("n1", "election_timeout", 2, "leader", "n2", "silentMs", 1411);
        event(
                "n1",
                "vote_requested",
                3,
                "candidate",
                "n1",
                "lastIndex",
                119,
                "lastTerm",
                2,
                "leader",
                "n2",
                "silentMs",
                1412);
        vote("n3", "n1", 3, null);
        vote("n1", "n3", 3, "log_behind");
        event(
                "n1",
                "leader_elected",
                3,
                "leader",
                "n1",
                "votes",
                List.of("n1", "n3"),
                "electionMs",
                213);
        event("n1", "leader_changed", 3, "leader", "n1");
        event("n3", "leader_changed", 3, "leader", "n1");
        return this;
    }

    /** Sets a node's log tail. Entries before index 110 have term 2, and the rest have term 3. */
    PollFixture log(String node, long first, long last, long commit) {
        List<RecentEntries.Line> lines = new ArrayList<>();
        for (long i = first; i <= last; i++) {
            lines.add(line(i, i < 110 ? 2 : 3, (int) i * 7919));
        }
        logs.put(node, new RecentEntries(commit, lines, List.of()));
        return this;
    }

    private static RecentEntries.Line line(long index, long term, int crc) {
        boolean noop = index == 110;
        return new RecentEntries.Line(
                index,
                term,
                noop ? "noop" : "command",
                noop ? 0 : 64 + index % 13,
                NOON,
                noop ? "" : "put key-" + index,
                crc,
                null,
                new EntryValues(List.of(), true));
    }

    /**
     * Replaces a node's entries, starting at index {@code from}, with conflicting entries of the
     * given term.
     */
    PollFixture fork(String node, long from, long term) {
        RecentEntries tail = Objects.requireNonNull(logs.get(node));
        List<RecentEntries.Line> lines = new ArrayList<>();
        for (RecentEntries.Line line : tail.lines()) {
            boolean own = line.index() >= from;
            lines.add(own ? line(line.index(), term, (int) line.index()) : line);
        }
        logs.put(node, new RecentEntries(tail.commitIndex(), lines, List.of()));
        return this;
    }

    /** Gives a node a long log, as pairs of index and term. Only the last is in its tail. */
    PollFixture outline(String node, long commit, long... pairs) {
        List<RecentEntries.Line> marks = new ArrayList<>();
        for (int i = 0; i < pairs.length; i += 2) {
            marks.add(line(pairs[i], pairs[i + 1], 0));
        }
        RecentEntries.Line end = marks.removeLast();
        status(node).setCommitIndex(commit).setLastIndex(end.index()).setLastTerm(end.term());
        logs.put(node, new RecentEntries(commit, List.of(end), marks));
        return this;
    }

    /** Gives every node a log tail of this one committed entry. */
    PollFixture logs(RecentEntries.Line line) {
        statuses.keySet()
                .forEach(node ->
                        logs.put(node, new RecentEntries(line.index(), List.of(line), List.of())));
        return this;
    }

    PollFixture logs() {
        return log("n1", 90, 122, 120).log("n2", 90, 122, 119).log("n3", 95, 120, 118);
    }

    private List<ProbeResult> probeResults() {
        List<ProbeResult> probeResults = new ArrayList<>();
        statuses.forEach((node, status) -> {
            if (unasked.contains(node)) {
                return;
            }
            String error = silent.get(node);
            probeResults.add(
                    error == null
                            ? ProbeResult.answered(
                                    status.getAddress(),
                                    RecordedStatus.complete(status.build()),
                                    new ClockOffset(skews.getOrDefault(node, 3L), 1))
                            : ProbeResult.of(status.getAddress(), Advice.of(error)));
        });
        return probeResults;
    }

    /**
     * Returns a poll of the current state. It includes only the events that were added since the
     * previous poll.
     */
    UiEvent.Polled poll() {
        List<NodeEvent> news = List.copyOf(events);
        events.clear();
        return new UiEvent.Polled(
                Poll.of(null, now, probeResults(), news, logs, readUs, TrialRead.NO_PROBLEM));
    }
}
