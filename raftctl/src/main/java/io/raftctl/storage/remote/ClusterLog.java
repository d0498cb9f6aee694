package io.raftctl.storage.remote;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.storage.entries.LogTimes;
import io.raftctl.storage.entries.NodeLog;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ArchiveListed;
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
public final class ClusterLog implements NodeLog {
    /** What one node has. */
    public record Retained(String node, ArchiveListed listed) {
        /** Returns whether the node has all entries from {@code from} to {@code to}. */
        public boolean has(long from, long to) {
            return listed.getFirstIndex() <= from && to <= listed.getLastIndex();
        }
    }

    private final ClusterProbe probe;

    /** In the order in which the nodes are tried. */
    private final List<Retained> retainedByNode = new ArrayList<>();

    private final List<Failure> failures = new ArrayList<>();

    /** Works like {@link #ClusterLog(ClusterProbe, List)}, and says which nodes are left out. */
    public ClusterLog(Globals globals, ClusterProbe probe, List<String> nodes) {
        this(probe, nodes);
        failures.forEach(failure -> globals.say(String.valueOf(failure.getMessage())));
    }

    /** Asks the nodes, the preferred one first, what they have. Fails only if none can say. */
    public ClusterLog(ClusterProbe probe, List<String> nodes) {
        this.probe = probe;
        for (String node : nodes) {
            try {
                retainedByNode.add(new Retained(node, at(node).retained()));
            } catch (Failure e) {
                Failure.checkInterrupted();
                failures.add(e.withMessage("cannot determine how far back the log of " + node
                        + " goes: " + e.reason()));
            }
        }
        if (retainedByNode.isEmpty()) {
            throw failures.getFirst();
        }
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

    private RunningLog at(String node) {
        return new RunningLog(probe.client(), node).committed();
    }

    /** Returns what each node that answered has, the preferred one first. */
    public List<Retained> retainedByNode() {
        return List.copyOf(retainedByNode);
    }

    /** Returns the newest entry that a node knows to be committed. */
    @Override
    public long lastIndex() {
        return retainedByNode.stream()
                .mapToLong(retained -> retained.listed.getLastIndex())
                .max()
                .orElseThrow();
    }

    /** Returns the node with the oldest entry from which no gap leads to the newest. */
    private Retained furthest() {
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
    @Override
    public long firstIndex() {
        return furthest().listed.getFirstIndex();
    }

    @Override
    public String node() {
        return furthest().node;
    }

    @Override
    public byte[] records(long from, int maxBytes) {
        Failure failure = new Failure(ErrorCode.NOT_FOUND, "no node has entry " + from)
                .withNext(Step.of("check how far back the nodes' logs go:")
                        .command("snapshot", "list"));
        for (Retained retained :
                retainedByNode().stream().filter(each -> each.has(from, from)).toList()) {
            try {
                return at(retained.node).records(from, maxBytes);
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

    /**
     * Has the furthest node find the places where a leader's clock was set, which saves fetching
     * the whole log. The runs may end early.
     */
    @Override
    public List<ArchiveListed.ClockRun> clockRuns(LogTimes.Progress progress) {
        Retained furthest = furthest();
        long first = furthest.listed.getFirstIndex();
        long last = furthest.listed.getLastIndex();

        for (long done = 0; ; ) {
            List<ArchiveListed.ClockRun> runs;
            try {
                runs = at(furthest.node).searchClockRuns();
            } catch (Failure e) {
                // Without runs, the caller reads the entries, from any node.
                Failure.checkInterrupted();
                return List.of();
            }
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
}
