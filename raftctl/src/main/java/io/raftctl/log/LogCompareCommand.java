package io.raftctl.log;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.storage.files.DirectoryLog;
import io.raftctl.storage.files.DirectoryLog.Scope;
import io.raftctl.storage.files.StoppedNode.Contents;
import io.raftctl.storage.remote.RunningLog;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Step;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** {@code raftctl log compare}: shows where the logs of several nodes agree and differ. */
final class LogCompareCommand extends Verb {
    /**
     * The maximum number of attempts to compare the logs. An attempt can fail if a log changes
     * while it is being read.
     */
    private static final int ATTEMPTS = 5;

    private static final Duration INTERVAL = Duration.ofMillis(100);

    private final Value<List<String>> names = syntax.text("ID", """
            ids or addresses of the nodes (default: all members that answer)
            """).repeatable();
    private final Value<List<Path>> directories = SharedOptions.dataDirectory(
                    syntax, "data directory of a stopped node; can be repeated")
            .repeatable();

    LogCompareCommand() {
        super(Effect.READS_CLUSTER, """
                Show where the logs of nodes differ
                Each row shows a range of entries from one term, and names the nodes that have those
                entries.
                Uncommitted entries may differ. That is harmless, because the leader replaces
                conflicting entries with its own.
                Exit code 9: two nodes have committed different entries.
                $ raftctl log compare
                $ raftctl log compare n1 n3 -o json
                $ raftctl log compare n1 --data-dir /var/lib/raftd
                """);
    }

    @Override
    protected void run() {
        List<ComparedLog> stopped = stopped();
        Duration timeout = globals().timeout(Globals.REQUEST_TIMEOUT);
        try (ClusterProbe probe = new ClusterProbe(globals(), timeout)) {
            List<String> running = running(probe);
            CompareDocument document = compare(probe, running, stopped);
            print(document);
            if (document.found().divergesAt() > 0) {
                throw new Failure(
                                ErrorCode.DIVERGED,
                                "the logs have diverged: committed entries differ at index "
                                        + document.found().divergesAt())
                        .withNext(
                                Step.of("stop all writes and keep every data directory"),
                                Step.run("doctor"));
            }
        }
    }

    private List<ComparedLog> stopped() {
        List<ComparedLog> logs = new ArrayList<>();
        List<Contents> found = new ArrayList<>();
        for (Path directory : directories.get()) {
            try (DirectoryLog log = DirectoryLog.open(directory, globals().progress(), Scope.LOG)) {
                logs.add(ComparedLog.of(log, directory));
                found.add(log.contents());
            }
        }
        found.forEach(contents -> DefectReport.check(globals(), contents));
        return logs;
    }

    private List<String> running(ClusterProbe probe) {
        if (!names.get().isEmpty()) {
            return names.get();
        }
        ClusterView view =
                probe.view(directories.get().isEmpty() ? Inquiry.STATUS : Inquiry.STATUS.quick());
        List<String> running = new ArrayList<>();
        for (NodeView node : view.nodes()) {
            Status status = node.status();
            if (status == null) {
                globals().say(node.name() + " is unreachable: " + node.error());
            } else if (node.isDamaged()) {
                globals().warn(node.name() + " is damaged, and was skipped: " + status.getDamage());
            } else if (view.clusterId() == null
                    || status.getCluster().equals(Uuids.bytes(view.clusterId()))) {
                running.add(node.name());
            } else {
                globals()
                        .say(node.name() + " at " + node.address()
                                + " was skipped, because it has no log from this cluster");
            }
        }
        return running;
    }

    /**
     * Compares the logs, and starts over if a node answers INVALID. That answer means that the
     * requested entry has been removed from the log or is not on disk yet.
     */
    private CompareDocument compare(
            ClusterProbe probe, List<String> running, List<ComparedLog> stopped) {
        for (int attempt = 1; ; attempt++) {
            try {
                List<ComparedLog> logs = new ArrayList<>();
                for (String node : running) {
                    logs.add(ComparedLog.of(new RunningLog(probe.client(), node)));
                }
                logs.addAll(stopped);
                return new CompareDocument(logs, new LogComparison(logs));
            } catch (Failure e) {
                if (e.code() != ErrorCode.INVALID || attempt == ATTEMPTS) {
                    throw e;
                }
                globals().pause(INTERVAL);
            }
        }
    }
}
