package io.raftctl.backup.etcd;

import static io.raftctl.backup.etcd.ClientPrograms.eventually;
import static io.raftctl.e2e.ProcessCluster.BOUND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.e2e.OperatedCluster;
import io.raftd.testing.FreePorts;
import io.raftd.testing.Running;
import io.raftd.testing.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests raftd as the store for Patroni, a failover manager for PostgreSQL. Patroni manages two
 * PostgreSQL servers, and calls raftd through etcd's JSON API, with a password.
 */
@Tag("etcd")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class PatroniIT {
    private static final String BIN =
            System.getProperty("postgres.bin", "/usr/lib/postgresql/15/bin");

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    @RegisterExtension
    final ClientPrograms programs = new ClientPrograms();

    private final ProtectedCluster root = new ProtectedCluster(daemons);
    private final List<Integer> ports = FreePorts.consecutive(4);
    private final Map<Integer, Running> patronis = new HashMap<>();

    @Test
    void switchoverAndFailoverKeepTheData() throws Exception {
        ProtectedCluster.start(daemons, "/service/");
        start(0);
        awaitPrimary(0);
        sql(0, "create table t as select 1 as n");
        start(1);
        awaitRows(1, 1);
        awaitReplica(1);

        assertThat(programs.run(
                        "patronictl", "-c pg0.yml switchover --leader pg0 --candidate pg1 --force"))
                .containsIgnoringCase("switched over");
        awaitPrimary(1);
        sql(1, "insert into t values (2)");
        awaitRows(0, 2);
        awaitReplica(0);

        // When raftd's leader fails, Patroni must keep the same PostgreSQL server as primary.
        String leaderKey = root.look("kv", "get", "/service/pair/leader")
                .get("createRevision")
                .getAsString();
        daemons.get(root.awaitLeader()).kill();
        Path log = requireNonNull(patronis.get(1)).err();
        long before = renewals(log);
        eventually(() -> assertThat(renewals(log)).isGreaterThan(before + 10));
        assertThat(root.look("kv", "get", "/service/pair/leader")
                        .get("createRevision")
                        .getAsString())
                .isEqualTo(leaderKey);

        kill(1);
        awaitPrimary(0);
        sql(0, "insert into t values (3)");
        start(1);
        awaitRows(1, 3);
    }

    private static long renewals(Path log) throws IOException {
        return Files.readAllLines(log).stream()
                .filter(line -> line.contains("the leader with the lock"))
                .count();
    }

    private void start(int node) throws Exception {
        String file = "pg" + node + ".yml";
        Files.writeString(programs.directory().resolve(file), configuration(node));
        if (System.getProperty("user.name").equals("root")) {
            // PostgreSQL refuses to run as root.
            programs.run("chown", "nobody .");
            patronis.put(
                    node,
                    programs.start(
                            "setpriv",
                            "--reuid=nobody --regid=nogroup --clear-groups --reset-env patroni",
                            file));
        } else {
            patronis.put(node, programs.start("patroni", file));
        }
    }

    private String configuration(int node) {
        return """
            scope: pair
            name: %1$s
            etcd3: {hosts: "%2$s", username: app, password: pw, use_proxies: true}
            restapi: {listen: "127.0.0.1:%3$d", connect_address: "127.0.0.1:%3$d"}
            watchdog: {mode: "off"}
            bootstrap:
              dcs: {ttl: 20, loop_wait: 2, retry_timeout: 8}
              initdb: [no-sync, auth: trust, locale: C]
            postgresql:
              listen: "127.0.0.1:%4$d"
              connect_address: "127.0.0.1:%4$d"
              bin_dir: %5$s
              data_dir: %6$s/%1$s
              pgpass: %6$s/%1$s.pgpass
              basebackup: [checkpoint: fast, no-sync]
              parameters: {unix_socket_directories: "", shared_buffers: 16MB, fsync: "off"}
              authentication:
                superuser: {username: postgres}
                replication: {username: replicator, password: unused}
            """.formatted(
                        "pg" + node,
                        daemons.endpoints(),
                        ports.get(2 + node),
                        ports.get(node),
                        BIN,
                        programs.directory());
    }

    /** PostgreSQL is not a child of Patroni, so it is found by its pid file. */
    private void kill(int node) throws IOException {
        Subprocess.killTree(requireNonNull(patronis.remove(node)).process());
        Path file = programs.directory().resolve("pg" + node + "/postmaster.pid");
        if (Files.exists(file)) {
            ProcessHandle.of(Long.parseLong(Files.readAllLines(file).get(0))).ifPresent(server -> {
                List<ProcessHandle> workers = server.descendants().toList();
                server.destroyForcibly();
                workers.forEach(ProcessHandle::destroyForcibly);
            });
        }
    }

    /** A clean stop lets PostgreSQL free its shared memory. */
    @AfterEach
    void stop() throws Exception {
        for (var patroni : Map.copyOf(patronis).entrySet()) {
            patroni.getValue().process().destroy();
            Subprocess.exits(patroni.getValue().process(), BOUND);
            kill(patroni.getKey());
        }
    }

    private String sql(int node, String statement) throws Exception {
        return programs.run(
                        BIN + "/psql",
                        "-XAt -h 127.0.0.1 -U postgres -p " + ports.get(node) + " -c",
                        statement)
                .strip();
    }

    private void awaitPrimary(int node) {
        eventually(() -> assertThat(
                        root.inside("kv", "get", "/service/pair/leader").out())
                .isEqualTo("pg" + node + "\n"));
        eventually(() -> assertThat(sql(node, "select pg_is_in_recovery()")).isEqualTo("f"));
    }

    /**
     * Waits until the replica is streaming from the primary. If a switchover came before that
     * point, the two PostgreSQL servers would have diverging histories.
     */
    private void awaitReplica(int node) {
        eventually(() -> assertThat(sql(1 - node, "select state from pg_stat_replication"))
                .isEqualTo("streaming"));
        eventually(() -> assertThat(root.inside("kv", "get", "/service/pair/members/pg" + node)
                        .out())
                .contains("\"running\"", "\"replica\""));
    }

    private void awaitRows(int node, int rows) {
        eventually(() -> assertThat(sql(node, "select count(*) from t"))
                .as(
                        "Patroni's log:%n%s",
                        Files.readString(requireNonNull(patronis.get(node)).err()))
                .isEqualTo(String.valueOf(rows)));
    }
}
