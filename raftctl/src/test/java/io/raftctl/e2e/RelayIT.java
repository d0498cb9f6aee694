package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.testing.Ended;
import io.raftd.testing.OwnThread;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Uses a real cluster from a {@link Laptop} that reaches only the follower n2. */
@Timeout(600)
@Tag("gate")
class RelayIT {
    /** Every verb that talks to a cluster, and a part of what it prints. */
    private static final String VERBS = """
            status                                   | n1 and n3 were queried through n2
            health                                   | healthy: leader n1
            health --local                           | healthy
            wait healthy caught-up=n3                |
            dashboard --once                         | HEALTHY
            kv put a 1                               |
            kv incr a                                | 2
            kv cas a --expect 2 3                    |
            kv put large LARGE                       |
            kv get large                             | LARGE
            kv scan                                  | large
            kv export                                | large
            kv del large                             |
            java lock-and-watch                      | 1 event
            kv history java/a                        | put
            lock job -- true                         |
            locks                                    |
            trace put t 1                            | n3
            events --type started                    | n3
            elections history                        | n1
            log show --node n3 --last 1              | INDEX
            log stats --node n2                      |
            log verify --node n1                     |
            log compare                              |
            snapshot take --all                      | n3
            snapshot list                            | n3
            snapshot save DIR/b.snap --node n3       |
            snapshot restore DIR/b.snap --yes        |
            debug bundle DIR/bundle.tar.gz           |
            read-lease on                            |
            read-lease off                           |
            member list                              | n3
            member show n3                           | follower of n1
            member messages n3                       | ready, listening
            member messages                          | elected
            member settings                          | n3 (flag)
            member can-stop n1                       | yes
            leader transfer n3                       | n3
            leader show                              | n3
            bench put --duration 300ms --clients 2   |
            """;

    @TempDir
    private Path directory;

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster(SecuredCluster.LONG_ELECTION_TIMEOUT);

    @BeforeEach
    void needsANamespace() {
        Laptop.needsNamespace();
    }

    private Laptop laptop(ProcessCluster cluster) throws IOException {
        cluster.look("leader", "transfer", "n1");
        cluster.awaitHealthy();
        return new Laptop(directory.resolve("tunnel"), daemons.get("n2").address());
    }

    private void runEveryVerb(Laptop laptop, ProcessCluster cluster) {
        for (String row : VERBS.lines().toList()) {
            String[] cells = row.replace("DIR", directory.toString())
                    .replace("LARGE", "x".repeat(900_000))
                    .split("\\|", -1);
            Ended ended = laptop.run(cluster, cells[0].strip().split(" ", -1));
            assertThat(ended.exit()).as("%s: %s", row, ended.err()).isZero();
            assertThat(ended.out()).as(row).contains(cells[1].strip());
        }
        assertThat(laptop.run(cluster, "doctor").out())
                .startsWith("healthy: ")
                .doesNotContain("UNREACHABLE", "JOURNAL_UNREAD");
    }

    @Test
    void withoutTls() throws IOException {
        daemons.bootstrap(3);
        daemons.awaitHealthy();
        try (Laptop laptop = laptop(daemons)) {
            runEveryVerb(laptop, daemons);
            countsOnceWhenTheRelayIsKilled(laptop);
            restartsAllNodes(laptop);

            String n4 = daemons.join("n4").address();
            await().atMost(ProcessCluster.BOUND)
                    .until(() ->
                            laptop.run(daemons, "status").out().contains("member add n4 " + n4));
            assertThat(laptop.run(daemons, "member", "add", "n4", n4).out())
                    .contains("n4 is a voter");
            daemons.get("n4").kill();
            assertThat(laptop.run(daemons, "status").out())
                    .contains("n4 is unreachable: connection refused")
                    .doesNotContain("is waiting to join");
        }
    }

    private void countsOnceWhenTheRelayIsKilled(Laptop laptop) {
        CompletableFuture<Ended> counted =
                OwnThread.supply(() -> laptop.run(daemons, "java", "count"));
        awaitMoreIncrements();
        daemons.get("n2").kill();
        daemons.get("n2").start();
        awaitMoreIncrements();
        daemons.look("kv", "put", "stop", "1");
        assertThat(Long.parseLong(counted.join().out())).isEqualTo(count());
    }

    private void awaitMoreIncrements() {
        long before = count();
        await().atMost(ProcessCluster.BOUND).until(() -> count() > before + 100);
    }

    private long count() {
        Ended got = daemons.inside("kv", "get", "count");
        return got.exit() == 7 ? 0 : Long.parseLong(got.out().strip());
    }

    /**
     * The laptop cannot call the test, so its command leaves a file and waits until that is gone.
     */
    private void restartsAllNodes(Laptop laptop) throws IOException {
        daemons.awaitHealthy();
        String ask = "touch \"$0\"; while [ -e \"$0\" ]; do sleep 0.05; done";
        CompletableFuture<Ended> restart = OwnThread.supply(() -> laptop.run(
                daemons, "restart", "--yes", "--", "sh", "-c", ask, directory + "/{id}.restart"));
        for (String id : List.of("n1", "n2", "n3")) {
            Path asked = directory.resolve(id + ".restart");
            await().atMost(ProcessCluster.BOUND)
                    .until(() -> Files.exists(asked) || restart.isDone());
            assertThat(restart).isNotDone();
            daemons.get(id).stop();
            daemons.get(id).start();
            Files.delete(asked);
        }
        assertThat(restart.join().out()).endsWith("Restarted 3 nodes with 1 leader change\n");
    }

    @Test
    void withTlsACallKeepsItsCallersRightsAndName() throws IOException {
        SecuredCluster admin = SecuredCluster.start(daemons, directory);
        admin.tls("client", "web", "--role", "writer", "--prefix", "web/");
        SecuredCluster web = admin.as("web");
        try (Laptop laptop = laptop(admin)) {
            assertThat(laptop.run(web, "kv", "put", "web/a", "1").exit()).isZero();
            assertThat(laptop.run(web, "kv", "put", "db/a", "1").exit()).isEqualTo(8);
            assertThat(laptop.run(web, "leader", "transfer", "n3").exit()).isEqualTo(8);
            assertThat(laptop.run(web, "restart", "--yes", "--", "false", "{id}")
                            .exit())
                    .isEqualTo(8);
            assertThat(laptop.run(admin, "restart", "--yes", "--", "false", "{id}")
                            .exit())
                    .isEqualTo(11);
            runEveryVerb(laptop, admin);
        }
        assertThat(admin.inside("events", "--type", "access", "-o", "jsonl")
                        .out()
                        .lines())
                .anySatisfy(event ->
                        assertThat(event).contains("\"n1\"", "web", "leader transfer n3", "DENIED"))
                .anySatisfy(event -> assertThat(event).contains("\"n2\"", "web", "relay to n1"))
                .anySatisfy(event -> assertThat(event).contains("admin", "restart n2", "OK"));
    }
}
