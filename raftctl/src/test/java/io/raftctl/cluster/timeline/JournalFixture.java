package io.raftctl.cluster.timeline;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Builds the event journals of several nodes for tests. The clock advances by 1 ms with each event.
 */
final class JournalFixture {
    private final List<NodeEvent> all = new ArrayList<>();
    private final Map<String, Long> seqs = new HashMap<>();
    private final Map<String, Long> skews = new HashMap<>();
    private final Map<String, NodeEvent> timeouts = new HashMap<>();
    private long now = 1_000_000;

    /** Sets the node's clock ahead by {@code ms} for all later events. */
    JournalFixture skew(String node, long ms) {
        skews.put(node, ms);
        return this;
    }

    JournalFixture pause(long ms) {
        now += ms;
        return this;
    }

    /** Adds an event. {@code pairs} alternates field names and values. */
    JournalFixture event(String node, String type, long term, @Nullable Object... pairs) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            Object value = pairs[i + 1];
            fields.put(
                    String.valueOf(pairs[i]),
                    value instanceof Integer n ? (Long) n.longValue() : value);
        }
        long seq = seqs.merge(node, 1L, Long::sum);
        long time = now++ + skews.getOrDefault(node, 0L);
        all.add(new NodeEvent(time, node, seq, type, term, fields));
        return this;
    }

    JournalFixture silence(String node, long term, @Nullable String leader, long ms) {
        event(node, "election_timeout", term, "leader", leader, "silentMs", ms);
        timeouts.put(node, all.getLast());
        return this;
    }

    /** Records a vote request, which repeats the silence of the timeout that led to it. */
    JournalFixture campaigns(String node, long term, boolean transfer) {
        List<@Nullable Object> fields =
                new ArrayList<>(List.of("candidate", node, "transfer", transfer));
        NodeEvent timeout = timeouts.remove(node);
        if (timeout != null) {
            long silentMs = Objects.requireNonNull(timeout.silentMs())
                    + now
                    + skews.getOrDefault(node, 0L)
                    - timeout.timeMs();
            fields.addAll(Arrays.asList("leader", timeout.leader(), "silentMs", silentMs));
        }
        return event(node, "vote_requested", term, fields.toArray());
    }

    /**
     * Records a vote in the voter's and the candidate's journals. A null reason grants the vote.
     */
    JournalFixture vote(String voter, String candidate, long term, @Nullable String reason) {
        cast(voter, candidate, term, reason, null, 0, false);
        return event(
                candidate,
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

    /**
     * Records a vote in the voter's journal only. {@code silentMs} is the time since the voter last
     * heard from {@code leader}.
     */
    JournalFixture cast(
            String voter,
            String candidate,
            long term,
            @Nullable String reason,
            @Nullable String leader,
            long silentMs,
            boolean transfer) {
        return event(
                voter,
                "vote",
                term,
                "candidate",
                candidate,
                "voter",
                voter,
                "granted",
                reason == null,
                "reason",
                reason,
                "leader",
                leader,
                "silentMs",
                silentMs,
                "transfer",
                transfer);
    }

    JournalFixture wins(String node, long term, long ms, String... votes) {
        return event(
                node,
                "leader_elected",
                term,
                "leader",
                node,
                "votes",
                List.of(votes),
                "electionMs",
                ms);
    }

    /**
     * Records that a node finds an election result in its Raft log, {@code agoMs} after the
     * election.
     */
    JournalFixture learns(
            String node, String leader, long term, long agoMs, @Nullable Object... more) {
        List<@Nullable Object> fields = new ArrayList<>(Arrays.asList(
                "leader",
                leader,
                "votes",
                List.of("n2", "n4"),
                "electionMs",
                213,
                "electedMs",
                now - agoMs));
        fields.addAll(Arrays.asList(more));
        return event(node, "election_learned", term, fields.toArray());
    }

    JournalFixture follows(String node, String leader, long term) {
        return event(node, "leader_changed", term, "leader", leader);
    }

    /** Records that a node has a leader again, after it has had none for {@code ms}. */
    JournalFixture measures(String node, String leader, long term, long ms) {
        return event(node, "leader_changed", term, "leader", leader, "leaderlessMs", ms);
    }

    /** Records the bootstrap of a cluster of n1, n2 and n3. */
    JournalFixture bootstrap() {
        for (String node : List.of("n1", "n2", "n3")) {
            event(node, "config_changed", 0, "voters", List.of("n1", "n2", "n3"));
        }
        return this;
    }

    /** Records that n1 wins term 1 and that all nodes accept n1 as leader. */
    JournalFixture firstTerm() {
        bootstrap().silence("n1", 0, null, 1200);
        return campaigns("n1", 1, false)
                .vote("n2", "n1", 1, null)
                .wins("n1", 1, 5, "n1", "n2")
                .follows("n1", "n1", 1)
                .follows("n2", "n1", 1)
                .follows("n3", "n1", 1);
    }

    List<NodeEvent> all() {
        return all;
    }

    /** Returns the events of the given nodes only. */
    List<NodeEvent> of(String... nodes) {
        return all.stream().filter(e -> List.of(nodes).contains(e.node())).toList();
    }
}
