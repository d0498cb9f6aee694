package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import io.raftd.cluster.ConcurrentClients;
import io.raftd.fixture.LiveNode;
import io.raftd.testing.Ended;
import io.raftd.testing.TestRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Real nodes with the autopilot mend their cluster. No test runs a command that changes it. */
class AutopilotIT {
    private static final int ROUNDS = 12;

    @RegisterExtension
    private final SupervisedCluster cluster = new SupervisedCluster();

    private final long seed = TestRun.freshSeed();
    private final Random random = new Random(seed);

    private enum Fault {
        KILL,
        WIPE,
        DAMAGE,
        MOVE
    }

    @Test
    void newWipedMovedAndDamagedNodesBecomeVoters() throws IOException {
        cluster.found(3);
        LiveNode impostor = cluster.prepare("n4", "n5");
        impostor.launch();
        impostor.awaitEnd(2);
        try (ConcurrentClients load =
                new ConcurrentClients(cluster::client, cluster.directory(), 2, seed)) {
            load.awaitMore(100);
            cluster.prepare("n4", "n4");
            cluster.wipe("n3");
            cluster.relocate("n3", random);
            awaitWhole();
            cluster.damage("n1", random);
            awaitWhole();
            load.awaitMore(100);
            load.finish();
        }
        assertThat(cluster.get("n1").data().resolve("damaged")).isNotEmptyDirectory();
        assertThat(cluster.succeed("events", "--type", "autopilot", "-o", "wide")
                        .out())
                .contains(
                        "made n4 a voter",
                        "replaced the old disk of n3",
                        "let n1 rebuild its log",
                        "set the files of n1 aside");
    }

    @Test
    @Tag("gate")
    void loneFounderThatLostItsDiskComesBackAndASecondClusterDoesNotGrow() throws IOException {
        cluster.found(1);
        cluster.prepare("n2", "n2");
        cluster.prepare("n3", "n3");
        awaitWhole();
        cluster.wipe("n1");
        awaitWhole();

        cluster.wipe("n1");
        List.of("n2", "n3").forEach(id -> cluster.get(id).kill());
        LiveNode founder = cluster.get("n1");
        int earlier = founder.stderr().length();
        founder.start();
        await().atMost(ProcessCluster.BOUND)
                .until(() ->
                        founder.stderr().substring(earlier).contains("elected term=1 votes=[n1"));
        cluster.prepare("n4", "n4");
        cluster.supervise();

        await().atMost(ProcessCluster.BOUND)
                .until(() -> cluster.get("n4")
                        .stderr()
                        .contains("another cluster counts n1 as its member"));
    }

    @Test
    void startFromAnOlderSnapshotLeavesTheClusterHealthy() throws IOException {
        cluster.found(1);
        awaitWhole();
        cluster.succeed("snapshot", "take");
        cluster.get("n1").kill();
        try (Stream<Path> snapshots = Files.list(cluster.get("n1").data().resolve("snapshots"))) {
            Files.writeString(snapshots.findFirst().orElseThrow(), "rotten");
        }
        cluster.get("n1").start();
        awaitWhole();
        var doctor = cluster.inside("doctor");
        assertThat(doctor.out())
                .as(doctor.err())
                .contains("STORAGE_RECOVERED", "recovers its state from the log instead");
    }

    @Test
    @Tag("gate")
    void logsAreComparedWithoutDamagedAndEmptyNodes() throws IOException {
        cluster.found(3);
        cluster.wipe("n2");
        cluster.damage("n3", random);
        cluster.supervise();
        cluster.awaitReady();

        assertThat(cluster.succeed("log", "compare").err())
                .contains("n3 is damaged", "has no log from this cluster");
    }

    @Test
    @Tag("gate")
    void withAMajorityWipedTheDoctorLeadsToRecovery() throws IOException {
        cluster.found(3);
        cluster.wipe("n1");
        cluster.wipe("n2");
        cluster.supervise();
        for (String id : List.of("n1", "n2")) {
            await().atMost(ProcessCluster.BOUND)
                    .until(() -> cluster.get(id)
                            .stderr()
                            .contains("is waiting for the cluster to have a leader"));
        }
        Ended doctor = cluster.ctl("doctor");
        assertThat(doctor.out())
                .as("%s", doctor)
                .contains("NO_QUORUM", "raftctl recover survey")
                .doesNotContain("member replace");
    }

    @Test
    @Tag("gate")
    void fiveNodesMendEachFaultUnderLoad() throws IOException {
        cluster.found(5);
        List<String> victims = new ArrayList<>(cluster.nodes());
        Collections.shuffle(victims, random);
        try (ConcurrentClients load =
                new ConcurrentClients(cluster::client, cluster.directory(), 3, seed)) {
            for (Fault fault : Fault.values()) {
                load.awaitMore(1000);
                inject(fault, victims.remove(0));
                awaitWhole();
            }
            load.finish();
        }
    }

    static LongStream seeds() {
        BooleanSupplier running = TestRun.during(Duration.ofMinutes(20));
        return LongStream.iterate(
                TestRun.freshSeed(), each -> running.getAsBoolean(), each -> each + 1);
    }

    /** Each cluster ends after its first back-off. The longer ones are left to the simulator. */
    @Tag("soak")
    @ParameterizedTest
    @MethodSource("seeds")
    void fiveNodesMendThemselvesUnderLoad(long own) throws IOException {
        TestRun.repeatWith("-Dseed=" + own);
        random.setSeed(own);
        cluster.found(5);
        try (ConcurrentClients load =
                new ConcurrentClients(cluster::client, cluster.directory(), 3, own)) {
            boolean heldBack = false;
            for (int i = 0; i < ROUNDS && !heldBack; i++) {
                load.awaitMore(1000);
                List<String> victims = new ArrayList<>(cluster.nodes());
                Collections.shuffle(victims, random);
                StringBuilder round = new StringBuilder();
                for (String id : victims.subList(0, 1 + random.nextInt(2))) {
                    round.append(strike(id)).append(' ').append(id).append(", ");
                }
                Instant struck = Instant.now();
                heldBack = awaitWhole();
                System.out.println(round + "healthy after "
                        + Duration.between(struck, Instant.now()).toSeconds() + " s"
                        + (heldBack ? ", with a back-off" : ""));
            }
            load.finish();
            System.out.println(load.answered() + " operations are linearizable");
        }
    }

    private Set<Fault> strike(String id) throws IOException {
        Set<Fault> faults = EnumSet.of(Fault.values()[random.nextInt(Fault.values().length)]);
        if (random.nextInt(5) == 0) {
            faults.add(Fault.MOVE);
        }
        for (Fault fault : faults) {
            inject(fault, id);
        }
        return faults;
    }

    private void inject(Fault fault, String id) throws IOException {
        switch (fault) {
            case KILL -> cluster.get(id).kill();
            case WIPE -> cluster.wipe(id);
            case DAMAGE -> cluster.damage(id, random);
            case MOVE -> cluster.relocate(id, random);
        }
    }

    /** Waits for a minute after the end of any back-off. Returns whether there was one. */
    private boolean awaitWhole() {
        for (boolean heldBack = false; ; heldBack = true) {
            JsonObject status = supervised(
                    ProcessCluster.BOUND, each -> cluster.isWhole(each) || isHeldBack(each));
            if (!isHeldBack(status)) {
                return heldBack;
            }
            supervised(Duration.ofMinutes(5), each -> !isHeldBack(each));
        }
    }

    private JsonObject supervised(Duration bound, Predicate<JsonObject> until) {
        return await().pollInterval(Duration.ofSeconds(1))
                .atMost(bound)
                .until(
                        () -> {
                            cluster.supervise();
                            return cluster.status();
                        },
                        until);
    }

    private static boolean isHeldBack(JsonObject status) {
        return status.get("alarms").toString().contains("KEEPS_FAILING");
    }
}
