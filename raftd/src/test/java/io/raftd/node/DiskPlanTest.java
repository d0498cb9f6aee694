package io.raftd.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.node.port.DiskPlan;
import io.raftd.node.port.DiskPlan.Usage;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Checks the rules of the plan on random disks from 1 MiB to 1 TiB. */
class DiskPlanTest {
    private static final long MIB = 1 << 20;

    private final SplittableRandom random = new SplittableRandom(1);

    private DiskPlan anyPlan() {
        long scale = MIB << random.nextInt(20);
        long state = size(scale);
        return new DiskPlan(
                size(scale),
                new Usage(size(scale), state, size(state), size(scale), size(scale), size(scale)),
                state);
    }

    private long size(long most) {
        return random.nextInt(4) == 0 ? 0 : random.nextLong(most + 1) >> random.nextInt(6);
    }

    private void whenever(Predicate<DiskPlan> condition, Predicate<DiskPlan> rule) {
        int met = 0;
        for (int i = 0; i < 10_000; i++) {
            DiskPlan plan = anyPlan();
            if (condition.test(plan)) {
                met++;
                assertThat(plan).matches(rule);
            }
        }
        assertThat(met).isGreaterThan(100);
    }

    private static boolean isLow(DiskPlan plan) {
        return plan.freeBytes() < plan.neededBytes();
    }

    @Test
    void optionalFilesLeaveTheReserveAndSpaceForTheNextSnapshot() {
        whenever(
                plan -> plan.historyLimit() + plan.archiveLimit() > 0,
                plan -> plan.used().log()
                                + plan.historyLimit()
                                + plan.archiveLimit()
                                + 2 * plan.nextSnapshotBytes()
                                + plan.reserve()
                        <= plan.space());
    }

    @Test
    void referencedChangesTakeFromTheArchiveAndAtMostHalfOfTheReserve() {
        whenever(
                plan -> plan.historyCapacity() > 0
                        && plan.used().history()
                                <= Math.min(
                                        plan.historyCapacity(),
                                        plan.historyLimit() + DiskPlan.MAX_REFERENCED_BYTES),
                plan -> plan.used().log()
                                + plan.used().history()
                                + plan.archiveLimit()
                                + 2 * plan.nextSnapshotBytes()
                                + plan.reserve() / 2
                        <= plan.space());
    }

    @Test
    void logLeavesTheReserveAndSpaceForTheNextSnapshot() {
        whenever(
                plan -> plan.logLimit() > 0,
                plan -> plan.logLimit() + 2 * plan.nextSnapshotBytes() + plan.reserve()
                        <= plan.space());
    }

    @Test
    void archiveGivesWayBeforeTheHistory() {
        whenever(
                plan -> plan.archiveLimit() > 0,
                plan -> plan.historyLimit() >= Math.min(8192 * MIB, plan.logLimit() / 4));
    }

    @Test
    void bothGiveWayBeforeAnEarlySnapshot() {
        whenever(
                DiskPlan::isLogTooLong,
                plan -> plan.archiveLimit() == 0 && plan.historyLimit() <= 64 * MIB);
    }

    @Test
    void aTenthOfTheDiskInDataRaisesNoAlarmWhateverIsKept() {
        whenever(
                plan -> plan.space() >= 250 * MIB
                        && plan.nextSnapshotBytes() <= plan.space() / 10
                        && plan.used().log() <= plan.logLimit(),
                plan -> !isLow(plan));
    }

    @Test
    void diskIsLowBeforeTheLogLosesItsSpace() {
        whenever(plan -> plan.logLimit() < 24 * MIB, DiskPlanTest::isLow);
    }

    @Test
    void diskIsLowIfTheLogLeavesNoSpaceForASnapshot() {
        whenever(
                plan -> plan.space() - plan.used().log() < 2 * plan.nextSnapshotBytes(),
                DiskPlanTest::isLow);
    }
}
