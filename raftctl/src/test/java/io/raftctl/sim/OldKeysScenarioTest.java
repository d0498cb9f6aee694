package io.raftctl.sim;

import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import io.raftctl.cli.Cli;
import io.raftd.node.StateBudget;
import io.raftd.protocol.wire.Request;
import io.raftd.sim.Simulator;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The refusals of the commands that put old keys back. {@link RestoreModelTest} has the rule. */
class OldKeysScenarioTest {
    private final Cluster cluster = new Cluster(1, StateBudget.UNLIMITED);

    @TempDir
    private Path directory;

    /** A simulated node, and the raftctl of its operator. */
    private static final class Cluster {
        private final Simulator world;
        private final Cli cli;

        Cluster(long seed, StateBudget state) {
            world = Simulator.operated(RestoreRun.plan(seed, 1, 10_000), 1, 0, 20);
            world.state(state);
            world.node("n1").kill();
            world.node("n1").startIfDown();
            world.run(10 * SECOND);
            Workstation machine = new Workstation(world, id -> {
                throw new AssertionError("no command here restarts a node");
            });
            cli = new Cli()
                    .on(machine)
                    .with("RAFTCTL_ENDPOINTS", machine.endpoints().getFirst());
        }

        /** Has another client send a request after a delay in ns. */
        void send(Request.Builder request, long delay) {
            Request sent = request.setTimeoutMs(1000).build();
            world.events()
                    .after(
                            delay,
                            () -> requireNonNull(world.node("n1").server())
                                    .execute(1, sent, new byte[0], _ -> {}));
        }

        Cli.Result run(String line) {
            return cli.run(line.split(" "));
        }

        String succeed(String line) {
            Cli.Result result = run(line);
            assertThat(result.exit()).as("%s: %s", line, result.err()).isZero();
            return result.out().strip();
        }

        void refuse(String line, int exit, String... words) {
            Cli.Result result = run(line);
            assertThat(result.exit()).as("%s: %s", line, result.err()).isEqualTo(exit);
            assertThat(result.err()).contains(words);
        }
    }

    private String save(Cluster from, String name) {
        String file = directory.resolve(name).toString();
        from.succeed("snapshot save " + file);
        return file;
    }

    private String lines(int keys, String fields) throws IOException {
        String text = IntStream.range(0, keys)
                .mapToObj(i -> "{\"key\":\"k/%05d\",%s}\n".formatted(i, fields))
                .collect(Collectors.joining());
        return Files.writeString(directory.resolve("keys.jsonl"), text).toString();
    }

    @Test
    void scriptCannotUndoANumberThatNamesTwoWrites() {
        List.of("a", "b", "c", "d").forEach(key -> cluster.succeed("kv put " + key + " 1"));
        String revision = cluster.succeed("kv put mistake 1");

        cluster.refuse("undo " + revision + " --yes", 6, "--revision " + revision, "--index");
        assertThat(cluster.succeed("kv scan --count-only")).isEqualTo("5");

        cluster.cli.with("RAFTCTL_STDIN_TTY", "1").stdin("y\n");
        assertThat(cluster.succeed("undo " + revision)).contains("undo --index ");
        cluster.succeed("undo --revision " + revision + " --yes");
        assertThat(cluster.succeed("kv scan --count-only")).isEqualTo("3");
    }

    @Test
    void undoThatLaterWritesBlockGivesTheRangeThatWorks() {
        cluster.succeed("kv put city good");
        String first = cluster.succeed("kv put city bad1");
        cluster.succeed("kv put other stays");
        cluster.succeed("undo --yes --revision " + cluster.succeed("kv put city bad2"));

        Cli.Result refused = cluster.run("undo --yes --revision " + first);

        assertThat(refused.exit()).isEqualTo(6);
        cluster.succeed(refused.err().replaceAll("(?s).*raftctl (undo --index [^\n]*).*", "$1 -y"));
        assertThat(cluster.succeed("kv get city")).isEqualTo("good");
        assertThat(cluster.succeed("kv get other")).isEqualTo("stays");
    }

    @Test
    void undoThatHasDoneItsPartCanBeRepeated() {
        String mistake = cluster.succeed("kv txn --put a wrong --put b wrong");
        cluster.succeed("kv put b later");

        cluster.succeed("undo --yes --revision " + mistake);

        assertThat(cluster.succeed("undo --yes --revision " + mistake)).isEqualTo("unchanged");
    }

    @Test
    void clusterKnowsTheBackupThatFilledItAndOlderOnes() {
        cluster.succeed("kv put app/a older");
        String older = save(cluster, "older.snap");
        cluster.succeed("kv put app/a good");
        String filled = save(cluster, "filled.snap");
        cluster.succeed("kv put app/a newer");
        String newer = save(cluster, "newer.snap");
        Cluster successor = new Cluster(2, StateBudget.UNLIMITED);
        successor.succeed("snapshot restore --yes " + filled);
        successor.succeed("kv put app/a wrong");
        successor.succeed("snapshot restore --yes " + save(successor, "own.snap"));

        successor.refuse("snapshot restore --yes " + newer, 6, "another cluster", "--force");
        successor.succeed("snapshot restore --yes " + older);
        successor.succeed("snapshot restore --yes --prefix app/ " + filled);
        assertThat(successor.succeed("kv get app/a")).isEqualTo("good");
    }

    @Test
    void anotherClustersBackupNeedsNoForceIfItReplacesNothing() {
        cluster.succeed("kv put same 1");
        cluster.succeed("kv put new 1");
        Cluster other = new Cluster(2, StateBudget.UNLIMITED);
        other.succeed("kv put same 1");
        other.succeed("kv put alive 1 --ttl 1h");

        Cli.Result result = other.run("snapshot restore --yes " + save(cluster, "b.snap"));

        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.err()).contains("Left unchanged", "1 key ('alive')");
        assertThat(other.succeed("kv scan --count-only")).isEqualTo("3");
    }

    @Test
    void keysOfOneLeaseFitWhereTheyDidAndADryRunSaysSo() throws IOException {
        String fields = "\"value\":\"v\",\"expiresAt\":\"2024-01-01T00:00:00Z\"";
        Cluster small = new Cluster(2, new StateBudget(600_000, true, 600_000));
        small.refuse("kv import --dry-run " + lines(2000, fields), 1, "not fit");
        cluster.succeed("kv import " + lines(2000, fields));
        String tooLarge = save(cluster, "large.snap");
        small.refuse("snapshot restore --dry-run " + tooLarge, 1, "not fit");
        small.refuse("snapshot restore --yes --prefix k/ " + tooLarge, 1, "not fit");

        cluster.succeed("kv del --prefix k/ --yes");
        cluster.succeed("kv import " + lines(2000, fields + ",\"lease\":\"7\""));
        String shared = save(cluster, "shared.snap");

        assertThat(small.run("snapshot restore --dry-run " + shared).err()).contains("fits");
        small.succeed("snapshot restore --yes " + shared);
        assertThat(small.succeed("kv scan --count-only")).isEqualTo("2000");
    }

    @Test
    void scanFailsIfItsRevisionIsDroppedWhileItsOutputWaits() throws IOException {
        cluster.succeed("kv import " + lines(20, "\"value\":\"" + "v".repeat(40_000) + "\""));
        OutputStream slowReader = new OutputStream() {
            private boolean waited;

            @Override
            public void write(int b) {
                if (!waited) {
                    waited = true;
                    cluster.succeed("kv compact --yes " + cluster.succeed("kv put k/z late"));
                    cluster.world.run(70 * SECOND);
                }
            }
        };

        Cli.Result scan = cluster.cli.run(slowReader, "kv", "scan", "-o", "jsonl");

        assertThat(scan.exit()).isEqualTo(7);
        assertThat(scan.err()).contains("the list is incomplete");
    }

    @Test
    void exportFollowsAKeyThatIsRefreshedAllTheTime() {
        cluster.succeed("kv put alive yes --ttl 1h");
        Request.Builder refresh = Request.newBuilder();
        refresh.getTxnBuilder()
                .addThenBuilder()
                .getPutBuilder()
                .setKey(ByteString.copyFromUtf8("alive"))
                .setTtlMs(60_000);
        for (int i = 0; i < 100; i++) {
            cluster.send(refresh, i * SECOND / 2000);
        }

        String line = cluster.succeed("kv export");

        long leftMs = Instant.parse(JsonParser.parseString(line)
                                .getAsJsonObject()
                                .get("expiresAt")
                                .getAsString())
                        .toEpochMilli()
                - Simulator.EPOCH_MS
                - cluster.world.events().now() / 1_000_000;
        assertThat(leftMs)
                .as("the deadline of a refresh, not that of a replay")
                .isBetween(59_000L, 61_000L);
    }

    @Test
    void undoLeavesOutAKeyWhoseLeaseAnotherWriteHasRevoked() throws IOException {
        cluster.succeed("kv import "
                + lines(
                        2,
                        "\"value\":\"v\",\"expiresAt\":\"2024-01-01T00:00:00Z\",\"lease\":\"7\""));
        String lease = JsonParser.parseString(cluster.succeed("kv export k/00001"))
                .getAsJsonObject()
                .get("lease")
                .getAsString();
        String first = cluster.succeed("kv del k/00000");
        Request.Builder revoke = Request.newBuilder();
        revoke.getLeaseBuilder().getRevokeBuilder().setId(Long.parseUnsignedLong(lease, 16));
        cluster.send(revoke, 0);
        cluster.world.run(SECOND);
        String undo = "undo --yes --revision " + first + ".." + cluster.succeed("kv put other 1");

        assertThat(cluster.succeed(undo + " --prefix k/00000")).isEqualTo("unchanged");
        cluster.succeed(undo);
        assertThat(cluster.succeed("kv scan k/ --count-only")).isEqualTo("2");
    }

    @Test
    void importRefusesAnExpiringKeyFromAGet() {
        cluster.succeed("kv put token secret --ttl 1h");
        cluster.cli.stdin(cluster.succeed("kv get token -o jsonl"));

        cluster.refuse("kv import --yes", 2, "'token' may expire", "kv export");
    }
}
