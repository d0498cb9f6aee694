package io.raftctl.sizes;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.e2e.Launchers;
import io.raftd.testing.TestRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs all {@link BulkVerbs} on three real nodes, beside a client that writes. {@link Trials} says
 * what each verb must achieve, and prints what it took.
 */
@Tag("sizes")
@Timeout(value = 6, unit = TimeUnit.HOURS)
class SizesIT {
    private static final int KEYS = TestRun.scaled(1_000_000);
    private static final Path CHECKOUT = Path.of(
                    System.getProperty("sizes.checkout", Launchers.ROOT.toString()))
            .toAbsolutePath();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void fullSize() throws IOException {
        run(KEYS, SizedCluster.Hardware.PLAIN);
    }

    @Test
    void aTenth() throws IOException {
        run(KEYS / 10, SizedCluster.Hardware.PLAIN);
    }

    @Test
    void aTenthOnASlowDisk() throws IOException {
        run(KEYS / 10, SizedCluster.Hardware.SLOW_DISK);
    }

    @Test
    void aTenthOnASlowLink() throws IOException {
        run(KEYS / 10, SizedCluster.Hardware.SLOW_LINK);
    }

    private void run(int keys, SizedCluster.Hardware hardware) throws IOException {
        System.out.println(keys + " keys, " + hardware + ", in " + directory);
        try (var cluster = new SizedCluster(CHECKOUT, directory, keys, hardware)) {
            cluster.form();
            try (var writer = new SteadyWriter(cluster)) {
                Trials trials = new Trials(CHECKOUT, cluster, writer);
                new BulkVerbs(cluster, trials, new SampleKeys(keys)).run();
                assertThat(trials.failures())
                        .as("the failures; the files are in %s", directory)
                        .isEmpty();
            }
        }
    }
}
