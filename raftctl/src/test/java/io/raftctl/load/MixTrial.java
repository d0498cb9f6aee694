package io.raftctl.load;

import static org.awaitility.Awaitility.await;

import io.raftctl.e2e.ProcessCluster;
import io.raftctl.e2e.Shims;
import io.raftctl.load.Waits.Wait;
import io.raftd.fixture.LiveCluster;
import io.raftd.protocol.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * Runs one {@link Mix} on a new cluster, and checks the bounds on waiting that {@code consensus.md}
 * states. A wait is measured by the bytes of the writes that finish during it, or else against
 * other waits of the same run, so a slow machine passes too.
 */
final class MixTrial extends LiveCluster implements ProcessCluster {
    private static final long OVERTAKING = 2 << 20;
    private static final int GRACE_SECONDS = 6;
    private static final int KEYS_PER_ROUND = 32_768;

    /** Half the stated share of the disks' rate, since the time includes the window's growth. */
    private static final int SHARE = 8;

    private final Mix mix;
    private final Path speed;

    /** The requests that have failed, and those that have waited too long. */
    record Faults(List<String> failed, List<String> late) {}

    /** {@code checkouts} returns the checkout that a node runs. */
    MixTrial(Mix mix, Function<String, Path> checkouts, Path directory) throws IOException {
        super(null, "--election-timeout", "5s");
        this.mix = mix;
        keepFilesIn(directory);
        speed = directory.resolve("disk-speed");
        String library = Shims.compile("slow-disk", directory);
        for (String id : Mix.NODES) {
            var node = add(id, "--bootstrap", bootstrapList(Mix.NODES.size()));
            node.use(checkouts.apply(id));
            node.setVariable("LD_PRELOAD", library);
            node.setVariable("DISK_SPEED", speed.toString());
            node.setVariable(
                    "RAFTD_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Xmx" + mix.heapMiB() + "m");
        }
    }

    /** Prints the waits of each kind of client, and returns what has gone wrong. */
    Faults run() throws Exception {
        setDisks(1000, 0);
        launchAll();
        awaitHealthy();
        await().atMost(BOUND).until(() -> inside("leader", "transfer", "n1").exit() == 0);
        try (var clients = new MixClients(mix, id -> Endpoint.parse(get(id).address()))) {
            clients.connect(this);
            setDisks(mix.megabytesPerSecond(), mix.fsyncMs());
            clients.start();
            await().during(mix.duration())
                    .atMost(mix.duration().plus(BOUND))
                    .until(() -> Mix.NODES.stream().allMatch(id -> get(id).isAlive()));
            List<String> failed = new ArrayList<>();
            clients.failures().forEach((kind, failure) -> failed.add(kind + ": " + failure));
            long rate = clients.waits().finishedBytes() / mix.duration().toSeconds();
            Map<String, List<Wait>> waits = clients.waits().end();
            setDisks(1000, 0);
            print(waits, rate);
            return new Faults(failed, judge(waits, rate));
        }
    }

    private void setDisks(int megabytesPerSecond, int fsyncMs) throws IOException {
        Path next = speed.resolveSibling("next-speed");
        Files.writeString(next, megabytesPerSecond + " " + 1000 * fsyncMs);
        Files.move(next, speed, StandardCopyOption.ATOMIC_MOVE);
    }

    private void print(Map<String, List<Wait>> waits, long rate) {
        System.out.printf(Locale.ROOT, "%s%n%,d bytes a second%n", mix, rate);
        System.out.printf("%-46s %6s %8s %8s%n", "CLIENT", "COUNT", "MEDIAN", "LONGEST");
        waits.forEach((kind, all) -> System.out.printf(
                Locale.ROOT,
                "%-46s %6d %8.2f %8.2f%n",
                kind,
                all.size(),
                median(all, Wait::seconds),
                longest(all, Wait::seconds)));
    }

    /**
     * Every request may also wait for the later writes that share its fsync, which is one more
     * turn. A single one may lose a further second to the threads of this test.
     */
    private List<String> judge(Map<String, List<Wait>> waits, long rate) {
        long turn = mix.turn();
        List<String> late = new ArrayList<>();
        double slowestRenewal = 0;
        for (var entry : waits.entrySet()) {
            String kind = entry.getKey();
            List<Wait> all = entry.getValue();
            if (kind.startsWith(MixClients.RENEWAL) || kind.startsWith(MixClients.READ)) {
                check(late, kind, longest(all, Wait::passed), 2 * turn + rate);
                slowestRenewal = Math.max(slowestRenewal, longest(all, Wait::seconds));
            } else if (kind.startsWith(MixClients.SMALL_WRITE)) {
                check(late, kind, longest(all, Wait::passed), 3 * turn + rate);
            } else if (kind.equals(MixClients.STEADY_WRITE)) {
                check(late, kind, longest(all, Wait::passed), 5 * turn + rate);
            } else if (!kind.equals(MixClients.DEAD_LEASE)) {
                double excess = longest(all, wait -> wait.passed() - 2 * wait.backlog());
                check(
                        late,
                        kind + ", beyond twice its backlog",
                        excess,
                        OVERTAKING + 2 * turn + rate);
            }
        }
        double ended = longest(waits.getOrDefault(MixClients.DEAD_LEASE, List.of()), Wait::seconds);
        long turns = 3 + mix.fleet().keys() / KEYS_PER_ROUND;
        double allowed =
                MixClients.DEAD_LEASE_TTL_SECONDS + GRACE_SECONDS + turns * slowestRenewal + 1;
        if (ended > allowed) {
            late.add("a dead holder's lease lasted %.1f s, not %.1f".formatted(ended, allowed));
        }
        if (SHARE * rate < mix.possibleRate()) {
            late.add("the cluster has written %,d bytes a second, but its disks could write %,d"
                    .formatted(rate, mix.possibleRate()));
        }
        return late;
    }

    private static void check(List<String> late, String kind, double bytes, long allowed) {
        if (bytes > allowed) {
            late.add("%s: waited for %,.0f bytes, not %,d".formatted(kind, bytes, allowed));
        }
    }

    /** A client without any wait has never got as far as its request. */
    private static double longest(List<Wait> waits, ToDoubleFunction<Wait> figure) {
        return waits.stream().mapToDouble(figure).max().orElse(Double.POSITIVE_INFINITY);
    }

    private static double median(List<Wait> waits, ToDoubleFunction<Wait> figure) {
        return waits.stream().mapToDouble(figure).sorted().toArray()[waits.size() / 2];
    }
}
