package io.raftd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.config.DaemonConfig;
import io.raftd.config.ExitCode;
import io.raftd.config.Flags;
import io.raftd.config.SettingValues;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.storage.DataDirectories;
import io.raftd.storage.DataDirectory;
import io.raftd.storage.file.DiskFiles;
import io.raftd.testing.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code raftd check}, which reports whether a node could start with its configuration. */
class StartupCheckTest {
    @TempDir
    Path directory;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private Path data;
    private int port;

    @BeforeEach
    void setUp() throws IOException {
        data = directory.resolve("n1");
        port = FreePorts.one();
    }

    private ExitCode check(String id) {
        return run("--id=" + id, "--join=h:1");
    }

    private ExitCode run(String... settings) {
        List<String> arguments =
                new ArrayList<>(List.of("check", "--listen=127.0.0.1:" + port, "--data=" + data));
        arguments.addAll(List.of(settings));
        Flags.Invocation invocation = new Flags("1").parse(arguments.toArray(String[]::new));
        DaemonConfig config = DaemonConfig.of(SettingValues.of(invocation.flags(), Map.of(), null));
        return new StartupCheck(
                        config,
                        new PrintStream(out, true, UTF_8),
                        new PrintStream(err, true, UTF_8))
                .run();
    }

    private DataDirectory open(String id) throws IOException {
        return DataDirectories.open(
                        DiskFiles.open(data, ns -> {}),
                        id,
                        DataDirectory.Options.DEFAULT,
                        UUID::randomUUID)
                .storage();
    }

    /** Creates the data directory of a stopped cluster member. */
    private void createMemberDirectory(String id) throws IOException {
        DataDirectory storage = open(id);
        UUID cluster = UUID.randomUUID();
        Member member = new Member(new ReplicaId(id, UUID.randomUUID()), "127.0.0.1:" + port);
        storage.form(cluster, Entry.genesis(cluster, Configuration.of(List.of(member)), 1));
        storage.close();
    }

    @Test
    void reportsSuccessWithoutChangingAnything() throws IOException {
        assertThat(check("n1")).isEqualTo(ExitCode.STOPPED);
        assertThat(out.toString(UTF_8))
                .contains("will be created", "is free", "ok: clock", "its fsync took");
        assertThat(data).doesNotExist();
        Files.createDirectory(data);
        assertThat(check("n1")).isEqualTo(ExitCode.STOPPED);
        assertThat(out.toString(UTF_8)).contains("is empty");
        try (Stream<Path> files = Files.list(data)) {
            assertThat(files).isEmpty();
        }
        createMemberDirectory("n1");
        assertThat(check("n1")).isEqualTo(ExitCode.STOPPED);
        assertThat(out.toString(UTF_8)).contains("ok: data directory " + data + "\n");
        assertThat(err.size()).isZero();
    }

    @Test
    void emptyNodeNeedsBootstrapOrJoin() throws IOException {
        assertThat(run("--id=n1")).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString(UTF_8)).contains("is empty", "--bootstrap");
        Files.createDirectory(data);
        assertThat(run("--id=n1")).isEqualTo(ExitCode.USAGE);
        open("n1").close();
        assertThat(run("--id=n1")).isEqualTo(ExitCode.USAGE);
    }

    /** A new file system has a lost+found directory at its root. */
    @Test
    void aDirectoryWithLostAndFoundIsEmpty() throws IOException {
        Files.createDirectories(data.resolve("lost+found"));
        assertThat(check("n1")).isEqualTo(ExitCode.STOPPED);
        assertThat(out.toString(UTF_8)).contains("is empty");
        createMemberDirectory("n1");
        assertThat(check("n1")).isEqualTo(ExitCode.STOPPED);
        assertThat(err.size()).isZero();
    }

    @Test
    void rejectsDirectoryWithUnrelatedFiles() throws IOException {
        Files.createDirectories(data.resolve("photos"));
        Files.createFile(data.resolve("thesis.odt"));
        assertThat(check("n1")).isEqualTo(ExitCode.USAGE);
        assertThat(err.toString(UTF_8)).contains("contains other files: photos, thesis.odt\n");
    }

    /** The pid file may be inside the data directory, and it stays there if the node is killed. */
    @Test
    void allowsOwnPidFileInDirectory() throws IOException {
        Files.createDirectories(data);
        Files.createFile(data.resolve("raftd.pid"));
        assertThat(run("--id=n1", "--join=h:1", "--pid-file=" + data.resolve("raftd.pid")))
                .isEqualTo(ExitCode.STOPPED);
    }

    @Test
    void rejectsDirectoryOfAnotherNode() throws IOException {
        createMemberDirectory("n2");
        assertThat(check("n1")).isEqualTo(ExitCode.FOREIGN);
        assertThat(err.toString(UTF_8)).contains("belongs to node n2, not n1");
    }

    @Test
    void reportsMissingHardState() throws IOException {
        createMemberDirectory("n1");
        Files.delete(data.resolve("hardstate"));
        assertThat(check("n1")).isEqualTo(ExitCode.CORRUPT);
        assertThat(err.toString(UTF_8)).contains("hardstate");
    }

    @Test
    void reportsRemovedReplica() throws IOException {
        createMemberDirectory("n1");
        DataDirectory storage = open("n1");
        storage.retire();
        storage.close();
        assertThat(check("n1")).isEqualTo(ExitCode.REMOVED);
        assertThat(err.toString(UTF_8)).contains("was removed from the cluster");
    }

    @Test
    void reportsCorruptSnapshot() throws IOException {
        createMemberDirectory("n1");
        Files.write(data.resolve("snapshots/00000000000000000007-1.snap"), new byte[100]);
        assertThat(check("n1")).isEqualTo(ExitCode.CORRUPT);
        assertThat(err.toString(UTF_8)).contains("00000000000000000007-1.snap");
    }

    @Test
    void reportsPortInUse() throws IOException {
        try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            Thread closing = new Thread(() -> {
                try {
                    taken.accept().close();
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            });
            closing.start();
            assertThat(check("n1")).isEqualTo(ExitCode.ADDRESS_IN_USE);
        }
        assertThat(err.toString(UTF_8))
                .contains("127.0.0.1:" + port + " is in use by another process");
    }

    @Test
    void warnsIfBootstrapListsAnotherPort() throws IOException {
        assertThat(run("--id=n1", "--bootstrap=n1=127.0.0.1:1")).isEqualTo(ExitCode.STOPPED);
        assertThat(err.toString(UTF_8))
                .startsWith("raftd: warning: --bootstrap lists n1 at 127.0.0.1:1, but the node");
        err.reset();
        createMemberDirectory("n1");
        assertThat(run("--id=n1", "--bootstrap=n1=127.0.0.1:1")).isEqualTo(ExitCode.STOPPED);
        assertThat(err.size()).isZero();
    }
}
