package io.raftctl.lab.drill;

import io.raftd.protocol.ErrorCode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The base class of all failure drills. A drill disrupts a cluster in steps, and each step checks a
 * claim about how the cluster responds.
 *
 * <p>This class provides the steps and checks that drills share. It remembers all acknowledged
 * writes, so that the last step can read them back. An instance runs once.
 *
 * <p>A failed check throws no exception. Each check records its result in the step's
 * {@link Evidence}.
 */
abstract class DrillScenario {
    /** The longest wait for anything that a healthy cluster does by itself, such as an election. */
    static final Duration WAIT_TIMEOUT = Duration.ofSeconds(60);

    private static final int MAX_LISTED_KEYS = 5;

    final DrillCluster cluster;
    final DrillRunner runner;
    private final Map<String, String> acknowledged = new LinkedHashMap<>();

    DrillScenario(DrillCluster cluster, DrillRunner runner) {
        this.cluster = cluster;
        this.runner = runner;
    }

    /** Runs the steps in order, and throws {@link FailedClaim} at the first false claim. */
    abstract void run();

    /** Runs the usual first step, which writes one key. Returns the leader. */
    NodeReport firstWriteStep() {
        AtomicReference<@Nullable NodeReport> leader = new AtomicReference<>();
        runner.step(
                "one-leader",
                "Write before=1",
                "one node is the leader, and the write is acknowledged",
                evidence -> {
                    write(evidence, "before", "1");
                    leader.set(expectOneLeader(evidence, cluster.nodes()));
                });
        return Objects.requireNonNull(leader.get());
    }

    /** Runs the usual last step, which reads back every acknowledged write. */
    void readBackStep() {
        runner.step(
                "nothing-acknowledged-is-lost",
                "Read all keys with linearizable reads",
                "no acknowledged write is lost",
                this::readAll);
    }

    /** Starts a stopped node, and expects all nodes to agree on the leader and the log. */
    void restart(Evidence evidence, String node) {
        cluster.start(node);
        expectOneLeader(evidence, cluster.nodes());
        compareLogs(evidence, cluster.nodes());
    }

    List<String> nodesExcept(String id) {
        return cluster.nodes().stream().filter(node -> !node.equals(id)).toList();
    }

    List<NodeReport> reportsOf(List<String> nodes) {
        return cluster.probe().stream()
                .filter(report -> nodes.contains(report.id()))
                .toList();
    }

    /** Polls until the query returns a value. Returns null on timeout. */
    <T> @Nullable T find(Supplier<@Nullable T> query) {
        AtomicReference<@Nullable T> found = new AtomicReference<>();
        cluster.await(WAIT_TIMEOUT, () -> {
            found.set(query.get());
            return found.get() != null;
        });
        return found.get();
    }

    /** Returns the node's status, or null if it does not answer. */
    @Nullable
    NodeReport probe(String node) {
        return probe(node, report -> true);
    }

    /** Returns the node's status, or null if there is no answer or the condition does not hold. */
    @Nullable
    NodeReport probe(String node, Predicate<NodeReport> condition) {
        return cluster.probe().stream()
                .filter(report -> report.id().equals(node) && condition.test(report))
                .findFirst()
                .orElse(null);
    }

    /**
     * Waits until the nodes are in the same term and agree that one of them is the leader. Records
     * their statuses. Returns the leader, or null on timeout.
     */
    @Nullable
    NodeReport expectOneLeader(Evidence evidence, List<String> nodes) {
        List<NodeReport> agreed = find(() -> agreed(nodes));
        List<NodeReport> seen = agreed == null ? cluster.probe() : agreed;
        seen.forEach(report -> evidence.expect(agreed != null, report.line()));
        if (seen.isEmpty()) {
            evidence.expect(false, "no node answers");
        }
        return agreed == null
                ? null
                : agreed.stream().filter(NodeReport::leads).findFirst().orElse(null);
    }

    /**
     * Waits until one of the nodes is the leader and has at least {@code needed} votes in its term.
     * Returns null on timeout.
     */
    @Nullable
    Elected elected(List<String> nodes, int needed) {
        return find(() -> {
            List<NodeReport> reports = cluster.probe();
            return reports.stream()
                    .filter(r -> r.leads() && nodes.contains(r.id()))
                    .map(leader -> new Elected(leader, reports))
                    .filter(elected -> elected.votes() >= needed)
                    .findFirst()
                    .orElse(null);
        });
    }

    /** A leader, and the statuses of all nodes from the same poll. */
    record Elected(NodeReport leader, List<NodeReport> reports) {
        long votes() {
            return reports.stream().filter(this::hasVote).count();
        }

        /** Returns whether the node voted for the leader in the leader's term. */
        boolean hasVote(NodeReport of) {
            return of.term() == leader.term() && of.votedFor().equals(leader.id());
        }
    }

    /** Returns the nodes' statuses if they agree on a term and a leader, otherwise null. */
    @Nullable
    List<NodeReport> agreed(List<String> nodes) {
        List<NodeReport> reports = reportsOf(nodes);
        List<NodeReport> leaders = reports.stream().filter(NodeReport::leads).toList();
        if (reports.size() < nodes.size() || leaders.size() != 1) {
            return null;
        }
        NodeReport leader = leaders.getFirst();
        boolean agreed = reports.stream()
                .allMatch(r -> r.term() == leader.term() && r.leader().equals(leader.id()));
        return agreed ? reports : null;
    }

    /** Records the node's status and whether the status satisfies {@code fits}. */
    void expectStatus(Evidence evidence, String node, Predicate<NodeReport> fits) {
        NodeReport report = probe(node);
        evidence.expect(
                report != null && fits.test(report),
                report == null ? node + ": no answer" : report.line());
    }

    /** Writes a key and expects an acknowledgement. */
    void write(Evidence evidence, String key, String value) {
        acknowledge(evidence, "put " + key + " " + value, key, value, cluster.put(key, value));
    }

    /** Writes a key through the given node and expects an acknowledgement. */
    void writeAt(Evidence evidence, String node, String key, String value) {
        ClientReply reply = cluster.putAt(node, key, value, WAIT_TIMEOUT);
        acknowledge(evidence, "put " + key + " " + value + " at " + node, key, value, reply);
    }

    /** Writes {@code count} keys and records one line of evidence for all of them. */
    void writeMany(Evidence evidence, String prefix, int count) {
        ClientReply failed = null;
        int done = 0;
        for (int i = 0; i < count && failed == null; i++) {
            ClientReply reply = cluster.put(prefix + i, String.valueOf(i));
            if (reply.ok()) {
                acknowledged.put(prefix + i, String.valueOf(i));
                done++;
            } else {
                failed = reply;
            }
        }
        evidence.expect(
                failed == null,
                "put " + prefix + "0 to " + prefix + (count - 1) + ": " + done + " of " + count
                        + " acknowledged" + (failed == null ? "" : "; " + failed));
    }

    private void acknowledge(
            Evidence evidence, String what, String key, String value, ClientReply reply) {
        evidence.expect(reply.ok(), what + ": " + reply);
        if (reply.ok()) {
            acknowledged.put(key, value);
        }
    }

    /**
     * Reads back every acknowledged write. If there are many keys, the evidence lists only the keys
     * that did not return the written value.
     */
    void readAll(Evidence evidence) {
        int right = 0;
        for (Map.Entry<String, String> each : acknowledged.entrySet()) {
            ClientReply reply = cluster.get(each.getKey());
            boolean fits = reply.ok() && reply.value().equals(each.getValue());
            right += fits ? 1 : 0;
            if (!fits || acknowledged.size() <= MAX_LISTED_KEYS) {
                evidence.expect(fits, "get " + each.getKey() + ": " + reply);
            }
        }
        evidence.expect(
                right == acknowledged.size(),
                right + " of " + acknowledged.size() + " acknowledged writes were read back");
    }

    /** Expects that the key of an unacknowledged write does not exist. */
    void expectAbsent(Evidence evidence, String key) {
        ClientReply reply = cluster.get(key);
        evidence.expect(reply.code() == ErrorCode.NOT_FOUND, "get " + key + ": " + reply);
    }

    /**
     * Waits until the nodes have identical, fully committed logs, and records the last entry. The
     * applied index in a node's status is not enough evidence, because a node may apply an entry
     * before the entry is on its disk. This method therefore also reads the last entry from each
     * node's log.
     */
    void compareLogs(Evidence evidence, List<String> nodes) {
        LogLine equal = find(() -> lastOfAll(nodes));
        if (equal != null) {
            evidence.expect(true, "all " + nodes.size() + " logs match up to " + equal);
            return;
        }
        for (String node : nodes) {
            NodeReport report = probe(node);
            LogLine last = report == null ? null : cluster.entry(node, report.lastIndex());
            evidence.expect(
                    false,
                    node + (last == null ? ": cannot read its log" : ": log ends with " + last));
        }
    }

    /** Returns the last entry if all nodes have stored and applied it, otherwise null. */
    private @Nullable LogLine lastOfAll(List<String> nodes) {
        List<NodeReport> reports = reportsOf(nodes);
        long last = reports.stream().mapToLong(NodeReport::lastIndex).max().orElse(0);
        boolean applied = reports.size() == nodes.size()
                && reports.stream().allMatch(report -> report.appliedIndex() == last);
        LogLine line = applied ? cluster.entry(nodes.getFirst(), last) : null;
        return line != null
                        && nodes.stream().allMatch(node -> line.equals(cluster.entry(node, last)))
                ? line
                : null;
    }
}
