package io.raftctl.storm;

import io.raftctl.e2e.Launchers;
import io.raftctl.e2e.OperatedCluster;
import io.raftd.fixture.LiveCluster;
import io.raftd.testing.TestRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs rounds, each with a new cluster and a random {@link Shape} of data, through all
 * {@link ShapeSteps} in a random order. No node may end, the disks must stay in proportion to the
 * data, and all nodes must reach the same state. A round that fails keeps its files.
 */
@Timeout(value = 1, unit = TimeUnit.DAYS)
class ShapesIT {

    private static final Path CHECKOUT =
            Path.of(System.getProperty("shapes.checkout", Launchers.ROOT.toString()));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    @Tag("gate")
    void noStepEndsANode() throws IOException {
        runRounds(TestRun.seed(1), () -> false);
    }

    @Test
    @Tag("soak")
    void noShapeOfDataEndsANode() throws IOException {
        runRounds(TestRun.freshSeed(), TestRun.during(Duration.ofMinutes(30)));
    }

    private void runRounds(long first, BooleanSupplier goOn) throws IOException {
        for (long seed = first; seed == first || goOn.getAsBoolean(); seed++) {
            // The first numbers of Random hardly differ between neighbouring seeds.
            Random random = new Random(new SplittableRandom(seed).nextLong());
            Shape shape = Shape.draw(random);
            String round = "-Dseed=" + seed + ", " + shape;
            System.out.println(round);
            Path files = directory.resolve("round");
            try (var cluster =
                    new OperatedCluster(CHECKOUT, ShapeChecks.OPTIONS.toArray(String[]::new))) {
                cluster.keepFilesIn(files);
                var heaps = shape.heapsMiB().iterator();
                cluster.bootstrap(
                        3,
                        node -> node.setVariable("RAFTD_JAVA_OPTS", "-Xmx" + heaps.next() + "m"));
                cluster.awaitHealthy();
                run(cluster, shape, random);
            } catch (Exception | AssertionError e) {
                throw new AssertionError(round + ", kept in " + files + ": " + e, e);
            }
            LiveCluster.delete(files);
        }
    }

    private static void run(OperatedCluster cluster, Shape shape, Random random) throws Exception {
        List<ShapeSteps.Step> steps = Arrays.asList(ShapeSteps.Step.values());
        Collections.shuffle(steps, random);
        try (var checks = new ShapeChecks(cluster);
                var writers = new Writers(cluster.reach(ShapeChecks.PATIENCE), shape, random);
                var readers = new SlowReaders()) {
            for (ShapeSteps.Step step : steps) {
                System.out.println("  " + step);
                try {
                    new ShapeSteps(
                                    cluster,
                                    checks,
                                    writers,
                                    readers,
                                    shape,
                                    new Random(random.nextLong()))
                            .run(step);
                    checks.digestsAgree();
                } finally {
                    // The end of a node explains any other failure.
                    checks.allRun();
                }
            }
            checks.snapshotsShortenTheLogs();
        }
    }
}
