package io.raftd.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.capacity.MemoryPlan;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.kv.command.Query;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.Reply;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.Raft;
import io.raftd.raft.Settings;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.LogSummary;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.StoredState;
import java.io.InputStream;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests which commands a leader accepts as the replicated state nears or exceeds its size limit.
 */
class StateLimitTest {
    private static final long SECOND = 1_000_000_000;
    private static final long MIB = 1 << 20;
    private static final long MAX = 16 * MIB;
    private static final ReplicaId N1 = new ReplicaId("n1", new UUID(1, 1));
    private static final Entry GENESIS =
            Entry.genesis(new UUID(7, 7), Configuration.of(List.of(new Member(N1, "n1:1"))), 0);

    private final Raft raft = new Raft(
            N1,
            Settings.of(SECOND, SECOND / 10),
            bound -> 0,
            new StoredState(HardState.NONE, null, LogSummary.of(GENESIS)),
            0);
    private final SizedMachine state = new SizedMachine();
    private final AppliedState machine = new AppliedState(state, 0);
    private long others = Long.MAX_VALUE;
    private DiskLimit disks = DiskLimit.NONE;

    /** A fake state machine. The test sets its size, and how much each command would add. */
    private static final class SizedMachine implements StateMachine {
        long heapBytes;
        long growth;
        long sessionBytes;
        long overhead;
        boolean usesSession;

        @Override
        public long overhead(byte[] command) {
            return overhead;
        }

        @Override
        public boolean usesSession(byte[] command) {
            return usesSession;
        }

        @Override
        public long sessionBytes() {
            return sessionBytes;
        }

        @Override
        public Result apply(Entry entry) {
            return new Result() {};
        }

        @Override
        public Answer query(Query query) {
            return new Answer() {};
        }

        @Override
        public long digest() {
            return 0;
        }

        @Override
        public long heapBytes() {
            return heapBytes;
        }

        @Override
        public long growth(byte[] command) {
            return growth;
        }

        @Override
        public View view() {
            return out -> {};
        }

        @Override
        public StateMachine read(InputStream in) {
            return new SizedMachine();
        }
    }

    private @Nullable Reason refused(boolean chosen, long heapBytes, long growth, long pending) {
        state.heapBytes = heapBytes;
        state.growth = growth;
        if (machine.applied() == 0) {
            machine.apply(List.of(GENESIS), new WorkBudget(1), (applied, result) -> {});
        }
        StateBudget budget = new StateBudget(MAX, chosen, MAX);
        Refusal refusal = new StateLimit(
                        raft,
                        machine,
                        budget,
                        state -> new MemberCapabilities.Limit(others, "", false),
                        () -> disks)
                .refusal(
                        new Input.Propose(new byte[(int) Math.max(10, growth)], new Ignored()),
                        pending,
                        pending == 0 ? 0 : 1);
        return refusal == null ? null : refusal.reason();
    }

    private @Nullable Reason refused(long heapBytes, long growth) {
        return refused(false, heapBytes, growth, 0);
    }

    /** Discards the answer. */
    private static final class Ignored implements Reply<StateMachine.Result> {
        @Override
        public void done(StateMachine.Result value) {}

        @Override
        public void refused(Refusal refusal) {}
    }

    @Case("S51")
    @Test
    void acceptsGrowthUpToLimit() {
        assertThat(refused(0, 1000)).isNull();
        assertThat(refused(MAX - 2000, 1000)).isNull();
        assertThat(refused(MAX - 1000, 1000)).isEqualTo(Reason.STATE_FULL);
        assertThat(refused(MAX, 1)).isEqualTo(Reason.STATE_FULL);
    }

    @Case("S51")
    @Test
    void pendingCommandsCountTowardsLimit() {
        assertThat(refused(false, MAX - 3 * MIB, 1000, MIB)).isNull();
        assertThat(refused(false, MAX - 3 * MIB, 1000, 3 * MIB)).isEqualTo(Reason.STATE_FULL);
        assertThat(refused(false, MAX - 3 * MIB, 0, 3 * MIB))
                .as("an overwrite that does not grow the state is accepted")
                .isNull();
    }

    @Test
    void writesWithoutGrowthMayExceedLimitByASixteenth() {
        assertThat(refused(MAX + MIB / 2, 0)).isNull();
        assertThat(refused(MAX + MIB, 0)).isEqualTo(Reason.STATE_FULL);
    }

    @Case("S51")
    @Test
    void diskLimitsGrowthAndIsNeverDoubled() {
        disks = new DiskLimit(4 * MIB, "n2");
        assertThat(refused(3 * MIB, 1000)).isNull();
        for (long state : List.of(4 * MIB, 5 * MIB, MAX + 2 * MIB)) {
            assertThat(refused(state, 1000)).isEqualTo(Reason.STATE_FULL);
            assertThat(refused(state, 0)).isNull();
            assertThat(refused(state, -1000)).isNull();
        }
    }

    @Test
    void deletesAlwaysWork() {
        assertThat(refused(MAX + MIB, -100)).isNull();
        assertThat(refused(MAX + MIB, -1000)).isNull();
        assertThat(refused(2 * MAX, -100)).isNull();
    }

    @Test
    void aSavingIsNotCountedForEveryPendingTransaction() {
        state.overhead = 256;
        assertThat(refused(false, MAX, -1000, MIB / 2)).isNull();
        assertThat(refused(false, MAX, -1000, 2 * MIB)).isEqualTo(Reason.BUSY);
        assertThat(refused(false, 3 * MAX, -1000, 0)).as("with nothing pending").isNull();
        state.overhead = 0;
        assertThat(refused(false, MAX, -1000, 2 * MIB)).as("a plain delete").isNull();
    }

    @Test
    void sessionsOfDeletesStopAtHalfTheLimit() {
        state.sessionBytes = MAX / 2 + 1;
        assertThat(refused(MAX, -1)).as("an expiry, which has no session").isNull();
        state.usesSession = true;
        assertThat(refused(MAX, -1)).isEqualTo(Reason.STATE_FULL);
        assertThat(refused(MAX - MIB, -1)).as("below the limit").isNull();
    }

    @Test
    void isFullOnlyWhereWritesAreRefused() {
        StateBudget budget = new StateBudget(MAX, false, MAX);
        StateLimit limit = new StateLimit(
                raft,
                machine,
                budget,
                state -> new MemberCapabilities.Limit(others, "", false),
                () -> disks);
        state.heapBytes = MAX - MIB;
        assertThat(limit.size().full()).isFalse();
        state.heapBytes = MAX - 1000;
        assertThat(limit.size().full()).isTrue();
        state.heapBytes = MAX + 2 * MIB;
        assertThat(limit.size().full()).isFalse();
    }

    @Test
    void sessionsDoNotDoubleTheLimit() {
        state.sessionBytes = 2 * MIB;
        assertThat(refused(MAX + 2 * MIB, 1000)).isEqualTo(Reason.STATE_FULL);
    }

    @Test
    void stateThatPredatesLimitMayGrowToTwiceTheLimit() {
        assertThat(refused(MAX + 2 * MIB, 1000)).isNull();
        assertThat(refused(MAX + 2 * MIB, 0)).isNull();
        assertThat(refused(2 * MAX - 500, 1000)).isEqualTo(Reason.STATE_FULL);
        assertThat(refused(2 * MAX, 0)).isEqualTo(Reason.STATE_FULL);
        assertThat(refused(2 * MAX, -1000)).isNull();
    }

    @Test
    void explicitLimitAlwaysStopsGrowth() {
        assertThat(refused(true, MAX + 2 * MIB, 1000, 0)).isEqualTo(Reason.STATE_FULL);
        assertThat(refused(true, MAX + 2 * MIB, 0, 0)).isNull();
    }

    @Test
    void usesSmallestLimitOfAllMembers() {
        others = 4 * MIB;
        assertThat(refused(4 * MIB - 2000, 1000)).isNull();
        assertThat(refused(4 * MIB, 1000)).isEqualTo(Reason.STATE_FULL);
    }

    @Test
    void theDefaultLeavesSpaceForTheStateTwice() {
        for (long heap : new long[] {48 * MIB, 128 * MIB, 512 * MIB, 64L << 30}) {
            StateBudget budget = StateBudget.of(0, heap);
            assertThat(budget.maxBytes()).isEqualTo(budget.twiceBytes()).isPositive();
            assertThat(budget.twiceBytes() * 2).isLessThan(heap * 3 / 4);
            assertThat(StateBudget.of(0, MemoryPlan.heapFor(heap)).twiceBytes())
                    .isBetween(heap - 8, heap + 8);
        }
        assertThat(StateBudget.of(5, 128 * MIB).maxBytes()).isEqualTo(5);
    }
}
