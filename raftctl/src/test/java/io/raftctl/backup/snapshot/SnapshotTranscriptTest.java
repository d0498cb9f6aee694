package io.raftctl.backup.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.cli.GoldenTranscript;
import io.raftctl.storage.files.SampleLog;
import io.raftctl.storage.files.SampleSnapshot;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.SnapshotSent;
import io.raftd.storage.snapshot.SnapshotReader;
import io.raftd.storage.snapshot.SnapshotWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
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
    private static final SampleLog LOG = new SampleLog(new UUID(3, 3)).fill(120, 10_000);
    private static final SampleSnapshot SAMPLE = SampleSnapshot.of(LOG);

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
        cluster.named(SampleLog.CLUSTER);
        transcript
                .replacing("jumps to \\d{13,14}", "jumps to 3000000000000")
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
    void explainsMistakesWithMomentsAndDirectories() throws IOException {
        Path backups = Files.createDirectory(dir.resolve("backups"));
        Files.write(backups.resolve("a.snap"), SAMPLE.bytes());
        try (OutputStream out = Files.newOutputStream(backups.resolve("b.snap"))) {
            SnapshotReader sample = new SnapshotReader(new ByteArrayInputStream(SAMPLE.bytes()));
            SnapshotWriter ofAnotherCluster =
                    new SnapshotWriter(out, new UUID(4, 4), sample.header().point());
            sample.state().transferTo(ofAnotherCluster);
            ofAnotherCluster.end();
        }
        transcript.replacing("it is now .*", "it is now 10:41:07Z").replacing("\\w+ ago", "9d ago");
        run(
                cli(),
                "snapshot save ~/b.snap --before 1",
                "snapshot save ~/b.snap --before 5 --at -15m",
                "snapshot save ~/b.snap --at 2999-01-01",
                "snapshot save ~/backups --at -15m",
                "snapshot save ~/b.snap --data-dir ~/none",
                "snapshot install ~/backups/a.snap",
                "snapshot list ~/backups",
                "snapshot list ~/none/",
                "snapshot restore ~/backups --yes",
                "snapshot restore ~/backups/a.snap --prefix= --yes");
        transcript.comment("the nodes reach from index 50 to 120");
        cluster.on(OpCase.ARCHIVE_READ, (node, request, body) -> {
            Response.Builder reach = Response.newBuilder();
            reach.getArchiveBuilder()
                    .setFirstIndex(40)
                    .setLastIndex(120)
                    .addBases(SAMPLE.info().toBuilder().setIndex(50));
            long from = request.getArchiveRead().getLog().getFrom();
            return from == 0 ? Answer.of(reach) : new Answer(reach, LOG.records(from));
        });
        run(
                cli(),
                "snapshot list n2",
                "snapshot save ~/b.snap --before 50 --node n2",
                "snapshot save ~/b.snap --at 2020-01-01 --node n2",
                "snapshot save ~/b.snap --before 122 --node n2");
        assertThat(dir.resolve("b.snap")).doesNotExist();
        transcript.comment("all nodes are lost");
        cluster.close();
        transcript.replacing("2>   127.*\n", "");
        run(cli().with("RAFTCTL_TIMEOUT", "1s"), "snapshot restore ~/backups/a.snap --yes");
        transcript.verify("snapshot-mistakes");
    }

    @Test
    void readsSnapshotFromPipeButRefusesTerminal() throws IOException {
        Path scratch = Files.createDirectory(dir.resolve("scratch"));
        Cli cli = cli().with("TMPDIR", scratch.toString());
        transcript.comment("the input is empty, compressed, or cut off");
        run(cli, "snapshot verify -");
        run(cli.stdin(new byte[] {0x28, (byte) 0xb5, 0x2f}), "snapshot inspect -");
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
