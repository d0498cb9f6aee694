package io.raftctl.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.load.HeavyClient.Load;
import io.raftctl.load.StoreClient.Api;
import io.raftctl.load.Trial.Setting;
import io.raftctl.sizes.SizedCluster;
import io.raftctl.sizes.SizedCluster.Hardware;
import io.raftd.fixture.LiveCluster;
import io.raftd.protocol.Endpoint;
import io.raftd.testing.TestRun;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs each {@link Load} on three real nodes, beside a {@link Bystander}. {@link Trial} says what
 * must hold meanwhile. etcd's results are only printed.
 */
@Tag("load")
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

    @Test
    void etcdApiAtAFollower() throws Exception {
        run(new Setting(Api.ETCD, false, keys(1_000_000)), Hardware.PLAIN);
    }

    @Test
    void etcdApiAtTheLeaderOnASlowLink() throws Exception {
        run(new Setting(Api.ETCD, true, keys(100_000)), Hardware.SLOW_LINK);
    }

    @Test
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
            raftd.look("kv", "history", "--enable");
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
