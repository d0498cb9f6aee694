package io.raftctl.e2e;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.cli.Cli;
import io.raftctl.cli.Console;
import io.raftctl.cli.GoldenTranscript;
import io.raftd.client.api.Bytes;
import io.raftd.client.api.HeldLock;
import io.raftd.client.api.KeyItem;
import io.raftd.client.api.Keys;
import io.raftd.client.api.RaftdClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests {@code raftctl kv} against a real node: transactions, the history of changes, export,
 * import, and fenced writes (writes that require a valid lock token).
 */
class KvVerbsIT {
    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    private final GoldenTranscript transcript = new GoldenTranscript();

    @BeforeEach
    void start() {
        daemons.bootstrap(1);
        daemons.awaitHealthy();
    }

    private Cli cli() {
        return new Cli()
                .with("RAFTCTL_ENDPOINTS", daemons.endpoints())
                .with("RAFTCTL_TIMEOUT", "60s");
    }

    private void run(String lines) {
        run(cli(), lines);
    }

    private void run(Cli cli, String lines) {
        lines.lines().forEach(line -> transcript.run(cli, line.replace("''", "").split(" ", -1)));
    }

    @Test
    void matchesTranscript() throws InterruptedException {
        transactionsAndHistory();
        deletionsAndMistakes();
        imports();
        fences();
        // The cluster's own entries shift the indexes.
        transcript
                .replacing("(?m)^(\\d+ {9})\\d+ +[\\d:]{8}Z", "$1N      HH:MM:SSZ")
                .replacing(
                        "(\"version\":\\d,\"index\":)\\d+,\"time\":\"[^\"]+\"", "$1N,\"time\":T");
        transcript.verify("kv-coordination");
        assertThat(cli().run("status").out()).contains("to revision 5 (");
        assertThat(daemons.status()
                        .getAsJsonObject("history")
                        .get("oldestRevision")
                        .getAsLong())
                .isEqualTo(5);
        assertThat(cli().run("log", "show", "--from", "1", "-o", "wide").out())
                .contains(
                        "txn: put owner (5 B) on 1 condition",
                        "txn: put a/alive (3 B) for 1h",
                        "txn: del a/...",
                        "drop the history before revision 5",
                        ", with lock token ");
    }

    private void transactionsAndHistory() {
        run("""
            kv put old 1
            kv history old
            kv txn --absent owner --put owner alice
            kv txn --absent owner --put owner alice
            kv txn --expect old 1 --expect owner bob --del old
            kv txn --expect owner alice --put owner -5 --put a/1 -x --put a/2 '' --del old -o json
            kv txn --expect owner -5
            kv txn --del missing
            kv del owner
            kv history owner
            kv history old -o json
            kv history missing
            kv get owner --at 3
            get owner --rev=4 -o json
            kv get owner --at 5
            kv get owner --at 99
            kv get owner --at 0
            kv export o --at 3
            kv compact 5
            kv compact 5 --dry-run
            kv compact 5 -y
            kv compact 5 -o json
            kv compact 99
            kv get owner --at 3
            watch --prefix a/
            kv watch --prefix a/ --rev 3
            """);
    }

    private void deletionsAndMistakes() {
        transcript.replacing("(\"expiresAt\":\")[^\"]+", "$1TIME");
        transcript.replacing("(\"lease\":\")[^\"]+", "$1ID");
        transcript.replacing("(the state size limit of ).*", "$1SIZE");
        run("""
            kv put a/alive yes --ttl 1h
            kv export a/
            del --prefix a/
            kv delete -recurse a/ --dry-run
            kv del a/1 --dry-run
            kv del --prefix '' -y
            kv del --prefix a/ -y
            kv del --prefix a/ -o json
            kv put k v --ttl 0s
            kv txn
            kv txn --put k
            kv txn --put k --del j
            kv txn --put k v --del k
            kv watch a b
            kv watch a --
            kv watch --from 5 --initial
            kv watch --settle 1s
            kv watch -o json
            kv watch -- no-such-program
            kv watch --from 5 -- sh -c false --
            """);
    }

    private void imports() {
        String good = "{\"key\":\"i\",\"value\":\"é\"}\r\n\r\n";
        for (String bad : List.of(
                "k=v",
                "{'key':'k'}",
                "{'key':'k','value':80}",
                "{'key':'','value':''}",
                "{'key':'k','value':'b','valueBase64':'YQ=='}",
                "{'key':'k','valueBase64':'?'}",
                "{'key':'/raftctl/locks/a/1','value':''}")) {
            String line = bad.replace('\'', '"');
            transcript.comment("line 3: " + line);
            run(cli().stdin(good + line), "kv import");
        }
        transcript.comment("a valid file in UTF-16");
        run(cli().stdin(good.getBytes(UTF_16)), """
            kv import --dry-run
            kv import
            kv import
            kv put i other
            kv import
            kv import - -y -o json
            kv get i
            kv import missing.jsonl
            """);
        transcript.comment("a key twice, then a value that is too large");
        run(
                cli().stdin(line("j", "1") + line("j", "2") + line("big", "x".repeat(1536 << 10))),
                "kv import\nkv get j");
        run(cli().stdin(line("j", "1") + line("j", "2")), "kv import\nkv get j");
    }

    private static String line(String key, String value) {
        return "{\"key\":\"" + key + "\",\"value\":\"" + value + "\"}\n";
    }

    private void fences() throws InterruptedException {
        Cli inside = cli().with("RAFTCTL_LOCK", "a/job").stdin(line("k", "v"));
        try (RaftdClient client = RaftdClient.connect(daemons.reach(ProcessCluster.BOUND));
                HeldLock lock = client.lock("a/job")) {
            inside.with("RAFTCTL_LOCK_TOKEN", "" + lock.token())
                    .with(
                            "RAFTCTL_LOCK_FENCE",
                            client.cluster().orElseThrow() + ":" + Long.toHexString(lock.id()));
            transcript.comment("under a lock");
            run(inside, "kv put n 1\nkv del --prefix / -y");
        }
        await().atMost(ProcessCluster.BOUND)
                .until(() -> cli().run("kv", "scan", "/", "-o", "jsonl").out().isEmpty());
        for (String write : List.of(
                "kv put n 2 --ttl 1h",
                "kv del n",
                "kv del --prefix n -y",
                "kv incr n",
                "kv cas n --expect 1 2",
                "kv txn --del n",
                "kv import",
                "kv compact 6 -y",
                "trace put n 2")) {
            Cli.Result refused = inside.run(write.split(" ", -1));
            assertThat(refused.exit()).as(write).isEqualTo(7);
            assertThat(refused.err()).contains("lock 'a/job' is no longer held");
        }
        transcript.comment("the lock is lost");
        run(inside, "kv put n 2\nkv incr n --no-fence");
        transcript.comment("the lock belongs to another cluster");
        run(inside.with("RAFTCTL_LOCK_FENCE", UUID.randomUUID() + ":1"), "kv incr n");
        run(inside.with("RAFTCTL_LOCK_FENCE", "x"), "kv incr n");
    }

    @Test
    void exportOfSeveralPagesShowsOneRevisionAndImportsExactly() {
        try (RaftdClient client = RaftdClient.connect(daemons.reach(ProcessCluster.BOUND))) {
            for (int i = 0; i < 256; i++) {
                byte[] value = new byte[i < 5 ? 900_000 : i];
                new Random(i).nextBytes(value);
                client.put(Bytes.of(new byte[] {(byte) i}), Bytes.of(value));
            }
            Map<Bytes, Bytes> before = contents(client);
            daemons.look("kv", "put", "brief", "x", "--ttl", "100ms");
            await().atMost(ProcessCluster.BOUND).until(() -> client.get("brief").isEmpty());
            ByteArrayOutputStream exported = new ByteArrayOutputStream() {
                @Override
                public synchronized void write(byte[] bytes, int offset, int length) {
                    if (size() == 0) {
                        daemons.look("kv", "del", "--prefix", "", "--force", "-y");
                    }
                    super.write(bytes, offset, length);
                }
            };
            assertThat(cli().run(exported, "kv", "export").exit()).isZero();
            assertThat(contents(client)).isEmpty();
            assertThat(cli().stdin(exported.toByteArray()).run("kv", "import").out())
                    .contains("256 created");
            assertThat(contents(client)).isEqualTo(before);
        }
    }

    @Test
    void importWritesOnlyTheLastLineOfARepeatedKey() {
        StringBuilder file = new StringBuilder();
        for (int i = 0; i < 5000; i++) {
            file.append("{\"key\":\"k%d\",\"value\":\"%d\"}\n".formatted(i % 2000, i));
        }
        assertThat(cli().stdin(file.toString()).run("kv", "import").out())
                .contains("2000 created, 0 replaced");
        assertThat(cli().run("kv", "get", "k7").out()).isEqualTo("4007\n");
        assertThat(cli().stdin(file.toString()).run("kv", "import").out()).isEqualTo("unchanged\n");
    }

    private static Map<Bytes, Bytes> contents(RaftdClient client) {
        return client.list(Keys.prefix("")).items().stream()
                .collect(Collectors.toMap(KeyItem::key, KeyItem::value));
    }

    @Test
    void closedPipeFailsABackupButNotAListing() {
        assertThat(cli().run("kv", "put", "a", "1").exit()).isZero();
        OutputStream closed = new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException("Broken pipe");
            }
        };
        Map.of("kv scan", 0, "kv export", 1, "snapshot save -", 1).forEach((line, exit) -> {
            PrintStream err = new PrintStream(new ByteArrayOutputStream(), true, UTF_8);
            Console console =
                    new Console(InputStream.nullInputStream(), closed, err, daemons.environment());
            assertThat(Cli.RUNNER.run(console, line.split(" "))).as(line).isEqualTo(exit);
        });
    }
}
