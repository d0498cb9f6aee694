package io.raftctl.log;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Job;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.storage.files.PastVerifier;
import io.raftctl.storage.files.StoppedNode;
import io.raftctl.storage.files.StoppedNode.Contents;
import io.raftctl.storage.remote.RemoteSnapshots;
import io.raftctl.storage.remote.RunningLog;
import io.raftd.protocol.wire.LogStatsResult;
import io.raftd.protocol.wire.LogVerified;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** {@code raftctl log verify}: checks the log, the snapshots and the archive of one node. */
final class LogVerifyCommand extends Verb {
    private final LogSourceOptions source = new LogSourceOptions(syntax);

    LogVerifyCommand() {
        super(Effect.READS_CLUSTER, """
                Check every record of a log
                Also checks the node's snapshots, and the older entries in its archive.
                A crash can leave the last write incomplete (torn). That does not count as
                damage. raftd removes a torn write at its next start.
                Exit code 9: a record or a snapshot is damaged.
                $ raftctl log verify --node n2
                $ raftctl log verify --data-dir /var/lib/raftd -o json
                """);
    }

    @Override
    protected void run() {
        Path directory = source.directory();
        if (directory == null) {
            verifyRunning();
            return;
        }
        Contents contents = StoppedNode.check(directory, globals().progress());
        DefectReport.check(globals(), contents);
        PastVerifier.verify(directory, contents, globals().progress());
        print(contents.node(), contents.firstIndex(), contents.lastIndex());
    }

    private void verifyRunning() {
        try (ClusterProbe probe = new ClusterProbe(globals())) {
            RunningLog log = source.open(probe);
            LogStatsResult stats = log.stats();
            long next = stats.getFirstIndex();
            boolean done = stats.getLastIndex() < next;
            while (!done) {
                LogVerified verified = log.verify(next);
                if (verified.getNext() <= next) {
                    throw new IllegalStateException(
                            "verified up to " + verified.getNext() + " <= " + next);
                }
                next = verified.getNext();
                done = verified.getDone();
                long last = Math.max(next - 1, stats.getLastIndex());
                globals()
                        .progress()
                        .showIfSlow(
                                next - 1 - stats.getFirstIndex(),
                                last - stats.getFirstIndex(),
                                "Verifying entry " + (next - 1) + " of " + last);
            }
            Job job = Job.begin(globals(), Job.STALL_TIMEOUT);
            PastVerifier.verify(
                    new RunningLog(new RemoteSnapshots(probe, log.node(), job)),
                    stats.getFirstIndex(),
                    globals().progress());
            print(log.node(), stats.getFirstIndex(), next - 1);
        }
    }

    private void print(@Nullable String node, long first, long last) {
        globals()
                .output()
                .print(
                        "The log" + (node == null ? "" : " of " + node) + " is intact: "
                                + LogStatsCommand.range(first, last),
                        json -> json.put("node", node)
                                .put("valid", true)
                                .put("firstIndex", first)
                                .put("lastIndex", last));
    }
}
