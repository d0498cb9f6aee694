package io.raftctl.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.load.HeavyClient.Load;
import io.raftctl.load.StoreClient.Api;
import io.raftctl.load.Trial.Setting;
import io.raftctl.sizes.SizedCluster;
import io.raftctl.sizes.SizedCluster.Hardware;
import io.raftd.fixture.LiveCluster;
import io.raftd.fixture.Releases;
import io.raftd.protocol.Endpoint;
import io.raftd.testing.TestRun;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Overloads three real nodes, and checks that modest clients are still served. A {@link Mix} of
 * writers and leases is drawn from a seed, and {@link MixTrial} judges it. The tests with the tag
 * {@code load} run each heavy {@link Load} at full size, as {@link Trial} describes.
 */
@Timeout(value = 2, unit = TimeUnit.HOURS)
class BystanderIT {
    private static final String ETCD = System.getProperty("etcd.binary", "");
    private static final List<Load> LOADS = System.getProperty("loads") == null
            ? List.of(Load.values())
            : Stream.of(System.getProperty("loads").split(","))
                    .map(Load::valueOf)
                    .toList();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    static LongStream fewSeeds() {
        return seeds(TestRun.seed(1), 2);
    }

    static LongStream freshSeeds() {
        return seeds(TestRun.freshSeed(), 30);
    }

    private static LongStream seeds(long first, int count) {
        return LongStream.range(first, first + TestRun.scaled(count));
    }

    @ParameterizedTest
    @MethodSource("fewSeeds")
    void everyClientOfAMixIsServedInTime(long seed) throws Exception {
        MixTrial.Faults faults = run(Mix.random(seed), node -> Trial.CHECKOUT);
        assertThat(faults).isEqualTo(new MixTrial.Faults(List.of(), List.of()));
    }

    @ParameterizedTest
    @MethodSource("freshSeeds")
    @Tag("soak")
    void everyClientOfManyMixesIsServedInTime(long seed) throws Exception {
        everyClientOfAMixIsServedInTime(seed);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("upgrade")
    void mixIsServedBesideTheLastRelease(boolean olderLeads) throws Exception {
        Mix mix = new Mix(
                0,
                3,
                0,
                Mix.NODES.stream()
                        .map(node -> new Mix.Crowd(Api.ETCD, node, 70, 1, 16_000))
                        .toList(),
                300_000,
                100,
                Fleet.NONE);
        MixTrial.Faults faults = run(
                mix, node -> node.equals("n1") == olderLeads ? Releases.last() : Trial.CHECKOUT);
        assertThat(faults.failed()).isEmpty();
    }

    private MixTrial.Faults run(Mix mix, Function<String, Path> checkouts) throws Exception {
        TestRun.repeatWith("-Dseed=" + mix.seed() + " -Dscale=0");
        try (var trial = new MixTrial(mix, checkouts, directory)) {
            return trial.run();
        }
    }

    @Test
    @Tag("load")
    void etcdApiAtAFollower() throws Exception {
        run(new Setting(Api.ETCD, false, keys(1_000_000)), Hardware.PLAIN);
    }

    @Test
    @Tag("load")
    void etcdApiAtTheLeaderOnASlowLink() throws Exception {
        run(new Setting(Api.ETCD, true, keys(100_000)), Hardware.SLOW_LINK);
    }

    @Test
    @Tag("load")
    void nativeApiOnASlowDisk() throws Exception {
        run(new Setting(Api.NATIVE, true, keys(1_000_000)), Hardware.SLOW_DISK);
    }

    /** A restore of fewer keys would move fewer bytes than the bystander. */
    private static int keys(int usual) {
        return Math.max(10_000, TestRun.scaled(usual));
    }

    private void run(Setting setting, Hardware hardware) throws Exception {
        System.out.println(setting + ", " + hardware + ", in " + directory + "\n" + Trial.HEADER);
        List<String> failures;
        try (var raftd = new SizedCluster(Trial.CHECKOUT, directory, setting.keys(), hardware)) {
            raftd.form();
            List<Trial.Node> nodes = LiveCluster.ids(3).stream()
                    .map(id -> new Trial.Node(
                            Endpoint.parse(raftd.get(id).address()),
                            Endpoint.parse(raftd.advertised(id))))
                    .toList();
            failures = new Trial(setting, nodes, raftd, directory).run(LOADS);
        }
        if (!ETCD.isEmpty() && setting.api() == Api.ETCD) {
            try (var etcd = new EtcdCluster(hardware == Hardware.SLOW_LINK)) {
                new Trial(setting, etcd.launch(ETCD, directory), null, directory)
                        .run(LOADS.stream().filter(load -> load != Load.RESTORE).toList());
            }
        }
        assertThat(failures).as("the failures; the files are in %s", directory).isEmpty();
    }
}
