package io.raftctl.cluster;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.ProgressReporter;
import io.raftctl.view.ClusterView;
import io.raftctl.view.NodeView;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ArchiveListed;
import io.raftd.protocol.wire.ArchiveRead;
import io.raftd.protocol.wire.LogRead;
import io.raftd.protocol.wire.Request;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The committed entries that some nodes still have, in their logs or their archives. Committed
 * entries are the same on all nodes, but each node reaches back differently: a new leader may have
 * the least. So each read goes to a node that has the entry, and to the next if that one fails.
 */
public final class ClusterLog {
    /** What one node has. */
    public record Retained(String node, ArchiveListed listed) {
        /** Returns whether the node has all entries from {@code from} to {@code to}. */
        public boolean has(long from, long to) {
            return listed.getFirstIndex() <= from && to <= listed.getLastIndex();
        }
    }

    private static final int PAGE_BYTES = 1 << 20;

    private final ClusterProbe probe;

    /** In the order in which the nodes are tried. */
    private final List<Retained> retainedByNode = new ArrayList<>();

    /** Asks the nodes, the preferred one first, what they have. Fails only if none can say. */
    public ClusterLog(Globals globals, ClusterProbe probe, List<String> nodes) {
        this.probe = probe;
        List<Failure> failures = new ArrayList<>();
        for (String node : nodes) {
            try {
                retainedByNode.add(retained(node));
            } catch (Failure e) {
                Failure.checkInterrupted();
                failures.add(e.withMessage(
                        "cannot tell how far back " + node + " reaches: " + e.reason()));
            }
        }
        if (retainedByNode.isEmpty()) {
            throw failures.getFirst();
        }
        failures.forEach(failure -> globals.say(String.valueOf(failure.getMessage())));
    }

    /** Returns the log as the nodes have it after every write that was answered so far. */
    public static ClusterLog current(Globals globals, ClusterProbe probe) {
        Failure.check(probe.client().barrier());
        return new ClusterLog(globals, probe, nodes(probe.view(Inquiry.STATUS)));
    }

    /** Returns the names of the nodes that answer: the leader, then the other members. */
    public static List<String> nodes(ClusterView view) {
        List<NodeView> members =
                view.members().stream().filter(NodeView::isReachable).toList();
        return (members.isEmpty() ? view.nodes() : members)
                .stream()
                        .filter(NodeView::isReachable)
                        .sorted(Comparator.comparing(node -> !node.equals(view.leaderNode())))
                        .map(NodeView::name)
                        .distinct()
                        .toList();
    }

    /** Returns the time by the clock that stamps the entries: the leader's, or else any node's. */
    public static long nowMs(ClusterView view) {
        return view.nodes().stream()
                .sorted(Comparator.comparing(node -> !node.equals(view.leaderNode())))
                .flatMap(node -> Stream.ofNullable(node.status()))
                .findFirst()
                .orElseThrow()
                .getWallTimeMs();
    }

    private Retained retained(String node) {
        Outcome outcome = askArchive(node, ArchiveRead.newBuilder());
        return new Retained(node, Failure.check(outcome).response().getArchive());
    }

    /** Returns what each node that answered has, the preferred one first. */
    public List<Retained> retainedByNode() {
        return List.copyOf(retainedByNode);
    }

    /** Returns the newest entry that a node knows to be committed. */
    public long lastIndex() {
        return retainedByNode.stream()
                .mapToLong(retained -> retained.listed.getLastIndex())
                .max()
                .orElseThrow();
    }

    /** Returns the node with the oldest entry from which no gap leads to the newest. */
    public Retained furthest() {
        Retained furthest = retainedByNode.stream()
                .max(Comparator.comparingLong(retained -> retained.listed.getLastIndex()))
                .orElseThrow();
        for (int round = 1; round < retainedByNode.size(); round++) {
            for (Retained retained : retainedByNode) {
                long before = furthest.listed.getFirstIndex() - 1;
                furthest = retained.has(before, before) ? retained : furthest;
            }
        }
        return furthest;
    }

    /** Returns the index from which on {@link #records} can read every entry. */
    public long firstIndex() {
        return furthest().listed.getFirstIndex();
    }

    /** Reads a page of records from an index on. */
    public byte[] records(long from) {
        return records(from, PAGE_BYTES);
    }

    /** Reads the record at index {@code from}, and the following ones up to {@code maxBytes}. */
    public byte[] records(long from, int maxBytes) {
        Failure failure = gone("no node has entry " + from);
        for (Retained retained :
                retainedByNode().stream().filter(each -> each.has(from, from)).toList()) {
            try {
                return records(retained, from, maxBytes);
            } catch (Failure e) {
                Failure.checkInterrupted();
                failure = e;
                // The next reads must not wait for this node again.
                retainedByNode.remove(retained);
                retainedByNode.add(retained);
            }
        }
        throw failure;
    }

    private byte[] records(Retained retained, long from, int maxBytes) {
        LogRead read = LogRead.newBuilder().setFrom(from).setMaxBytes(maxBytes).build();
        Outcome outcome = askArchive(retained.node, ArchiveRead.newBuilder().setLog(read));
        if (Failure.check(outcome).body().isEmpty()) {
            throw gone(retained.node + " no longer has entry " + from);
        }
        return outcome.body().toByteArray();
    }

    /**
     * Has the furthest node find the places where a leader's clock was set, which saves fetching
     * the whole log. The runs may end early.
     */
    public List<ArchiveListed.ClockRun> clockRuns(ProgressReporter progress) {
        Retained furthest = furthest();
        long first = furthest.listed.getFirstIndex();
        long last = furthest.listed.getLastIndex();
        ArchiveRead.Builder read = ArchiveRead.newBuilder().setClockRuns(true);
        for (long done = 0; ; ) {
            // After a failure the list is empty, and the caller reads the entries from any node.
            List<ArchiveListed.ClockRun> runs =
                    askArchive(furthest.node, read).response().getArchive().getClockRunsList();
            long end = runs.isEmpty() ? 0 : runs.getLast().getLastIndex();
            if (end <= done || end >= last) {
                return runs;
            }
            done = end;
            progress.show(
                    done - first,
                    last - first,
                    furthest.node + " is searching its log: entry " + done + " of " + last);
        }
    }

    private static Failure gone(String message) {
        return new Failure(ErrorCode.NOT_FOUND, message)
                .withNext(Step.of("see how far back the nodes reach:").command("snapshot", "list"));
    }

    private Outcome askArchive(String node, ArchiveRead.Builder read) {
        return ask(node, Request.newBuilder().setArchiveRead(read));
    }

    private Outcome ask(String node, Request.Builder request) {
        return probe.client().ask(node, request.build());
    }
}
