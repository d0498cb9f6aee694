package io.raftctl.sim;

import static io.raftctl.sim.Workstation.text;
import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.raftd.kv.command.MvccCommand;
import io.raftd.sim.SimNode;
import io.raftd.sim.Simulator;
import io.raftd.sim.files.FreeSpace;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Scripted situations that random seeds seldom reach. n1 leads three voters, and n4 is spare. */
class OperatorScenarioTest {
    private final Simulator world = Simulator.operated(OperatedRun.plan(1, 4, 1000), 3, 0, 200);
    private final Troubles troubles = new Troubles(world);
    private final Truth truth = new Truth(world, troubles);
    private final Writer writer = new Writer(world);
    private final Workstation raftctl = new CommandCheck(truth, writer).raftctl();
    private final SimNode n3 = world.node("n3");
    private final SimNode n4 = world.node("n4");

    @BeforeEach
    void form() {
        assertThat(writer.commitsWithin(20 * SECOND)).isTrue();
        world.run(SECOND);
        succeeds("leader", "transfer", "n1");
    }

    private JsonObject succeeds(String... words) {
        Workstation.Result result = raftctl.run(words);
        assertThat(result.exit()).as("%s", result).isZero();
        return result.json();
    }

    @Test
    void successorTakesTheAddressThatAMovedVoterHasLeft() {
        troubles.rotate(List.of(n3, n4));
        troubles.startEmpty(n4);
        world.run(Troubles.GRACE);
        succeeds("member", "replace", "n3", "n4", n4.address());
        assertThat(truth.voters()).map(truth::machine).contains(n4).doesNotContain(n3);
    }

    @Test
    void newVoterDoesNoHarmByLackingALinkToAVoterThatNobodyReaches() {
        HarmCheck.watch(truth);
        troubles.moveAway(List.of(n3));
        troubles.startEmpty(n4);
        troubles.obstruct(n4, n3, 3);
        world.run(2 * Troubles.GRACE);
        succeeds("member", "add", "n4", n4.address());
        assertThat(truth.voters()).map(truth::machine).contains(n3, n4);
    }

    /** At times the nodes answer with digests for different indexes. */
    @Test
    void doctorNeverWaitsOnAHealthyClusterUnderLoad() {
        writer.load(SECOND / 3000, 10);
        world.run(SECOND);
        for (int i = 0; i < 100; i++) {
            world.run(SECOND / 100);
            Workstation.Result doctor = raftctl.run("doctor");
            assertThat(world.events().now() - doctor.startedAt())
                    .as("%s", doctor)
                    .isLessThan(SECOND / 2);
        }
    }

    @Test
    void pauseRightAfterAStartIsRecorded() {
        n3.kill();
        n3.startIfDown();
        world.run(SECOND / 10);
        n3.pause();
        world.run(5 * SECOND);
        n3.resume();
        world.run(SECOND);
        assertThat(Workstation.objects(succeeds("events", "--type", "paused"), "events"))
                .map(event -> text(event, "node"))
                .containsExactly("n3");
    }

    @Test
    void outageHasNoLengthIfItsOnlyWitnessWasPausedAndTheLeaderIsStillDown() {
        world.run(2 * SECOND);
        n3.pause();
        world.run(15 * SECOND);
        world.node("n1").losePower();
        world.node("n2").losePower();
        world.run(4 * SECOND);
        n3.clocks().wallOffset(-3_600_000);
        n3.resume();
        world.node("n2").startIfDown();
        assertThat(writer.commitsWithin(5 * SECOND)).isTrue();
        assertThat(Workstation.objects(succeeds("elections", "history"), "outages"))
                .singleElement()
                .satisfies(outage -> assertThat(outage.get("durationMs").isJsonNull())
                        .as("%s", outage)
                        .isTrue());
    }

    @Test
    void outageIsMeasuredAlthoughItsOnlyWitnessWakesUpToOldHeartbeats() {
        world.run(2 * SECOND);
        n3.pause();
        world.run(SECOND / 4);
        world.node("n1").losePower();
        world.node("n2").losePower();
        world.run(20 * SECOND);
        n3.resume();
        world.run(10 * SECOND);
        world.node("n2").startIfDown();
        assertThat(writer.commitsWithin(5 * SECOND)).isTrue();
        world.node("n1").startIfDown();
        world.run(5 * SECOND);
        assertThat(Workstation.objects(succeeds("elections", "history"), "outages"))
                .singleElement()
                .satisfies(outage -> assertThat(outage.get("durationMs").getAsLong())
                        .isBetween(30_000L, 35_000L));
    }

    @Test
    void alarmOfAWaitingNodeEndsAsSoonAsItsDiskHasSpace() {
        troubles.startEmpty(n4);
        world.run(SECOND);
        // The rounds end at different points between two probes of the disk.
        for (int round = 0; round < 3; round++) {
            n4.files().space().setFree(0);
            world.run((6 + round) * SECOND);
            assertThat(requireNonNull(n4.status()).alarms().full()).isTrue();
            n4.files().space().setFree(FreeSpace.AMPLE);
            world.run(SECOND / 4);
            assertThat(requireNonNull(n4.status()).alarms().full()).isFalse();
        }
    }

    @Test
    void undoFindsEachRevisionOfAnEntryThatExpiredSeveralKeys() {

        succeeds("kv", "put", "a", "1", "--ttl", "5s");
        long revision =
                succeeds("kv", "put", "b", "2", "--ttl", "5s").get("revision").getAsLong();
        world.run(10 * SECOND);
        succeeds("kv", "put", "c", "3");
        // Once the history has dropped the revisions, only the log has them.
        assertThat(writer.commits(new MvccCommand.Compact(revision + 3), SECOND))
                .isTrue();
        world.run(SECOND);
        JsonObject first = succeeds("undo", "--revision", "" + (revision + 1), "--dry-run");
        JsonObject second = succeeds("undo", "--revision", "" + (revision + 2), "--dry-run");
        assertThat(first.get("from")).isEqualTo(second.get("from"));
    }

    @Test
    void reconfigureFindsTheAddressesOfMembersAndWaitingNodes() {
        troubles.startEmpty(n4);
        troubles.startEmpty(n3);
        world.run(Troubles.GRACE);
        assertThat(raftctl.run("member", "reconfigure", "n1,n2,n33").exit()).isEqualTo(2);
        succeeds("member", "reconfigure", "n1,n2,n4", "--learners", "n3");
        assertThat(truth.voters()).map(truth::machine).hasSize(3).contains(n4).doesNotContain(n3);
        assertThat(truth.member(n3)).isNotNull();
        assertThat(succeeds("member", "reconfigure", "n1,n2,n4", "--learners", "n3")
                        .get("changed")
                        .getAsBoolean())
                .isFalse();
    }
}
