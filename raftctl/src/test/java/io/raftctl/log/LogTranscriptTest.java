package io.raftctl.log;

import io.raftctl.cli.Cli;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.cli.GoldenTranscript;
import io.raftctl.storage.files.SampleLog;
import io.raftd.protocol.wire.DiskUsage;
import io.raftd.protocol.wire.LogStatsResult;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.testing.FreePorts;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the output of {@code raftctl log} with golden transcripts. */
class LogTranscriptTest {
    private static final String FILE = "log/00000000000000000001.log";

    private final GoldenTranscript transcript = new GoldenTranscript();

    @TempDir
    private Path dir;

    /** Runs command lines, in which {@code ~} stands for the temporary directory. */
    private void run(Cli cli, String... lines) {
        transcript.replacing(Pattern.quote(dir + "/"), "");
        for (String line : lines) {
            transcript.run(
                    cli,
                    Stream.of(line.split(" "))
                            .map(word -> word.replace("~", dir.toString()))
                            .toArray(String[]::new));
        }
    }

    private static Cli confirming(Cli cli) {
        return cli.with("RAFTCTL_STDIN_TTY", "1").stdin("y\n");
    }

    @Test
    void showsLogsOfRunningNodes() {
        SampleLog log = new SampleLog(new UUID(3, 3)).fill(9, 1014);
        LogStatsResult stats = LogStatsResult.newBuilder()
                .setFirstIndex(1)
                .setLastIndex(9)
                .setCommitIndex(8)
                .setAppliedIndex(8)
                .setLogBytes(64 << 20)
                .setDiskUsage(DiskUsage.newBuilder()
                        .setLog(share(64, 800))
                        .setSnapshots(share(10, 20))
                        .setHistory(share(30, 216))
                        .setArchive(share(300, 520)))
                .addSegments(LogStatsResult.Segment.newBuilder()
                        .setFile(FILE)
                        .setFirstIndex(1)
                        .setLastIndex(9)
                        .setBytes(64 << 20))
                .build();
        try (FakeCluster cluster = new FakeCluster()) {
            cluster.on(
                    OpCase.LOG_STATS,
                    (node, request, body) -> Answer.of(Response.newBuilder().setLogStats(stats)));
            cluster.on(
                    OpCase.LOG_READ,
                    (node, request, body) -> new Answer(
                            Response.newBuilder(),
                            log.records(request.getLogRead().getFrom())));
            run(
                    cluster.cli(),
                    "log show --last 2",
                    "log stats --node n2",
                    "log stats n3",
                    "log compare",
                    "log show --from 0",
                    "log show --from 5 --to 2",
                    "log show --follow -o json",
                    "log show n1 --node n2",
                    "log show n1 --data-dir data",
                    "log verify /var/lib/raftd");
        }
        transcript.verify("log-running");
    }

    @Test
    void verifiesAndRepairsLogOfStoppedNode() throws IOException {
        Path data = SampleLog.stoppedMember(dir.resolve("data"));
        Cli cli = confirming(new Cli().with("RAFTCTL_ENDPOINTS", "127.0.0.1:" + FreePorts.one()));
        String verify = "log verify --data-dir ~/data";
        String repair = "log repair --data-dir ~/data";
        String rebuild = "log rebuild --data-dir ~/data";
        run(cli, verify, verify + "/log", verify + "/none", repair, rebuild);
        transcript.comment("a crash has torn the last write");
        overwrite(data, 6000);
        run(cli, verify, repair + " --dry-run", repair);
        transcript.comment("a record is damaged");
        overwrite(data, 4096 + 300);
        run(cli, verify, repair, rebuild, rebuild);
        transcript.comment("the term and the vote are lost");
        Files.delete(data.resolve("hardstate"));
        run(cli, verify, rebuild);
        transcript.verify("log-stopped");
    }

    private static void overwrite(Path data, long offset) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(data.resolve(FILE).toFile(), "rw")) {
            file.seek(offset);
            file.writeInt(-1);
        }
    }

    private static DiskUsage.Share.Builder share(long mib, long limitMib) {
        return DiskUsage.Share.newBuilder().setBytes(mib << 20).setLimitBytes(limitMib << 20);
    }
}
