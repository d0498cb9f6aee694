package io.raftctl.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.cli.GoldenTranscript;
import io.raftctl.offline.SampleLog;
import io.raftctl.offline.SampleSnapshot;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.SnapshotSent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the output of {@code raftctl snapshot} with golden transcripts. */
class SnapshotTranscriptTest {
    private static final SampleSnapshot SAMPLE =
            SampleSnapshot.of(new SampleLog(new UUID(3, 3)).fill(120, 10_000));

    private final FakeCluster cluster = new FakeCluster();
    private final FakeSnapshots snapshots = new FakeSnapshots(cluster, SAMPLE);
    private final FakeStore store = new FakeStore(cluster);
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

    @BeforeEach
    void hideWhatVaries() {
        transcript
                .replacing("about \\d+ s", "about 2 s")
                .replacing("(Sending the keys.*\n)(2> Sending the keys.*\n)+", "$1")
                .replacing("\\[y/N] (?=\\w)", "[y/N]\n2> ")
                .replacing("Created cluster \\w{8}", "Created cluster d01c22c8");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private Cli cli() {
        return cluster.cli().with("RAFTCTL_TIMEOUT", "30s");
    }

    @Test
    void backupAndRestore() throws IOException {
        Files.createDirectory(dir.resolve("backups"));
        run(
                confirming(cli()),
                "snapshot save ~/backup.snap",
                "snapshot save ~/backup.snap",
                "snapshot verify ~/backup.snap",
                "snapshot inspect ~/backup.snap",
                "snapshot verify ~/backups",
                "snapshot restore ~/backups",
                "snapshot restore ~/backup.snap --dry-run",
                "snapshot restore ~/backup.snap",
                "snapshot restore ~/backup.snap --data-dir ~/n1",
                "snapshot restore ~/backup.snap --data-dir ~/n1 --id n1 --listen 10.0.0.1:7001");
        transcript.comment("without a terminal");
        run(cli(), "snapshot restore ~/backup.snap");
        transcript.verify("snapshot-backup");
    }

    @Test
    void readsSnapshotFromPipeButRefusesTerminal() throws IOException {
        Path scratch = Files.createDirectory(dir.resolve("scratch"));
        Cli cli = cli().with("TMPDIR", scratch.toString());
        transcript.comment("the input is empty, compressed, or cut off");
        run(cli, "snapshot verify -");
        run(cli.stdin(new byte[] {0x1f, (byte) 0x8b, 8}), "snapshot inspect -");
        run(cli.stdin(Arrays.copyOf(SAMPLE.bytes(), 5000)), "snapshot restore - --yes");
        assertThat(store.asked).isEmpty();
        transcript.comment("the input is intact");
        run(
                cli.stdin(SAMPLE.bytes()),
                "snapshot verify -",
                "snapshot restore - --yes",
                "snapshot restore - --yes --data-dir ~/n1 --id n1 --listen 127.0.0.1:7001");
        assertThat(store.keys).hasSize(118);
        assertThat(scratch).isEmptyDirectory();
        transcript.comment("on a terminal");
        run(
                confirming(cli).with("RAFTCTL_STDOUT_TTY", "1"),
                "snapshot save -",
                "snapshot verify -");
        assertThat(snapshots.asked).isEmpty();
        transcript.verify("snapshot-streams");
    }

    @Test
    void takesListsAndInstallsSnapshots() {
        AtomicInteger requests = new AtomicInteger();
        cluster.on(
                OpCase.SNAPSHOT_SEND,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setSnapshotSent(SnapshotSent.newBuilder()
                                .setUnchanged(requests.getAndIncrement() > 0)
                                .setSnapshot(SAMPLE.info()))));
        run(
                cli(),
                "snapshot take n2",
                "snapshot take n9",
                "snapshot take n2 --all",
                "snapshot list n3",
                "snapshot install n3",
                "snapshot install n3");
        transcript.comment("n2 is down");
        cluster.node(2).close();
        run(cli(), "snapshot take --all");
        transcript.verify("snapshot-nodes");
    }
}
