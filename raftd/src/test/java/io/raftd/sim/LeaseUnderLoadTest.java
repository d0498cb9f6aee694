package io.raftd.sim;

import static io.raftd.kv.TestCommands.unconditional;
import static io.raftd.sim.SimPlan.MILLISECOND;
import static io.raftd.sim.SimPlan.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.fixture.Sample;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.CommandResult.Renewed;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.SessionStamp;
import io.raftd.kv.command.TransactionOp.Expiry;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.testing.TestRun;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks both halves of the promise about leases, in a cluster that is slow. A holder that renews
 * on time keeps its lease. No holder trusts a lease that has ended, and that of a dead holder ends.
 * The holders wait for each answer before they renew again, which is the harder case.
 */
@Tag(Sample.TAG)
class LeaseUnderLoadTest {
    private static final long STEP = 50 * MILLISECOND;
    private static final long LONGEST_STALL = 12 * SECOND;

    private final List<Holder> holders = new ArrayList<>();
    private Scenario cluster = clusterOf(1, 3);
    private SeededRandom random = new SeededRandom(1);

    private final class Holder {
        final long lease = holders.size() + 1L;
        final long ttl = random.between(3, 8) * SECOND;
        final String key = "holder/" + lease + "/";
        long trustedUntil = now() + ttl;
        long renewsAt;
        long sentAt;

        @Nullable
        CapturedReply<Result> reply;

        @Nullable
        SimNode asked;

        Holder() {
            write(new MvccCommand.Grant(lease, ttl / MILLISECOND));
            write(unconditional(SimTransactions.put(key, "", Expiry.LEASE, lease)));
            holders.add(this);
        }

        void step() {
            SimNode leader = cluster.world().leader();
            if (reply != null && reply.value() instanceof Renewed renewed) {
                trustedUntil = renewed.leases().isEmpty() ? 0 : sentAt + ttl;
                renewsAt = Math.max(renewsAt, sentAt + ttl / 3);
            }
            if (reply != null && (reply.isAnswered() || asked != leader)) {
                reply = null;
            }
            if (reply == null && leader != null && now() >= renewsAt) {
                reply = new CapturedReply<>();
                asked = leader;
                sentAt = now();
                byte[] renewal = encode(new MvccCommand.Renew(List.of(lease)));
                leader.offer(Input.Propose.urgent(renewal, reply));
            }
        }

        boolean isTrusted() {
            return now() < trustedUntil;
        }

        boolean exists() {
            SimNode furthest = cluster.nodes().stream()
                    .max(Comparator.comparingLong(Scenario::appliedIndex))
                    .orElseThrow();
            return !Objects.requireNonNull(furthest.process()).scan(key).isEmpty();
        }
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, TestRun.scaled(Sample.of(2, 12)));
    }

    private void start(long seed, int nodes) {
        random = new SeededRandom(seed);
        cluster = clusterOf(seed, nodes);
    }

    private static Scenario clusterOf(long seed, int nodes) {
        SimPlan calm = SimPlan.calm(seed, nodes);
        return new Scenario(new SimPlan(
                seed,
                nodes,
                0,
                calm.think(),
                calm.settings(),
                new SimPlan.Sizes(calm.sizes().segment(), 1 << 20),
                calm.snapshots(),
                calm.network(),
                calm.clocks(),
                EnumSet.noneOf(Fault.class),
                calm.faultEvery(),
                0,
                false));
    }

    private long now() {
        return cluster.world().events().now();
    }

    private static byte[] encode(Command command) {
        return CommandCodec.encode(new Proposal(SessionStamp.NONE, command));
    }

    private void write(Command command) {
        CapturedReply<Result> reply = cluster.propose(cluster.leader(), SessionStamp.NONE, command);
        cluster.await("the write succeeds", SECOND, () -> reply.value() != null);
    }

    /** Runs the holders beside a writer that never pauses, and checks them after each step. */
    private void run(long duration, Runnable check) {
        for (long end = now() + duration; now() < end; cluster.run(STEP)) {
            holders.forEach(Holder::step);
            SimNode leader = cluster.world().leader();
            if (leader != null) {
                cluster.put(leader, "load");
            }
            for (Holder holder : holders) {
                assertThat(holder.exists() || !holder.isTrusted())
                        .as("lease %d exists while its holder trusts it", holder.lease)
                        .isTrue();
            }
            check.run();
        }
    }

    private long stallApplying() {
        long stall = random.between(SECOND, LONGEST_STALL);
        cluster.world().coordination().stallApplying(stall);
        return stall;
    }

    @Case("S54/load")
    @ParameterizedTest
    @MethodSource("seeds")
    void renewalsAreAnsweredWhileNothingIsApplied(long seed) {
        start(seed, 3);
        Holder punctual = new Holder();
        for (int round = 0; round < 4; round++) {
            run(
                    stallApplying() + random.below(SECOND) + 3 * STEP,
                    () -> assertThat(punctual.isTrusted()).isTrue());
        }
    }

    @Case("S54/load")
    @ParameterizedTest
    @MethodSource("seeds")
    void leasesOutliveStallsAndLeadersButNotTheirHolders(long seed) {
        start(seed, 3);
        Holder punctual = new Holder();
        Holder sloppy = new Holder();
        Holder dead = new Holder();
        dead.renewsAt = Long.MAX_VALUE;
        Runnable kept = () -> assertThat(punctual.exists()).isTrue();
        for (int round = 0; round < 8; round++) {
            sloppy.renewsAt = now() + random.below(2 * sloppy.ttl);
            long stall = random.between(SECOND, LONGEST_STALL);
            if (random.withProbability(0.3)) {
                cluster.nodes().forEach(node -> node.stallDisk(stall, () -> {}));
            } else {
                cluster.world().coordination().stallApplying(stall);
            }
            long before = random.below(stall);
            run(before, kept);
            SimNode leader = cluster.world().leader();
            if (leader != null && random.withProbability(0.4)) {
                cluster.transfer(leader, null);
            }
            run(stall - before + random.between(SECOND, 4 * SECOND), kept);
        }
        assertThat(dead.exists()).isFalse();
    }

    /** The leader applies a late entry each second, which must not use up the holders' grace. */
    @Case("S54/load")
    @Test
    void leaseOutlivesANewLeaderThatCatchesUpSlowly() {
        Holder punctual = new Holder();
        Runnable kept = () -> assertThat(punctual.exists()).isTrue();
        SimNode former = cluster.leader();
        long stalled = Scenario.appliedIndex(former) + 1;
        cluster.world().coordination().stallApplying(2 * SECOND, stalled);
        run(SECOND, kept);
        cluster.transfer(former, null);
        for (long waited = 0; waited < LONGEST_STALL; waited += SECOND) {
            cluster.world().coordination().stallApplying(2 * SECOND, ++stalled);
            run(SECOND, kept);
        }
        assertThat(cluster.leader()).isNotSameAs(former);
        run(5 * SECOND, kept);
    }

    @Case("S54/load")
    @Test
    void deadHoldersLeaseEndsAlthoughStallsNeverDo() {
        start(1, 1);
        Holder dead = new Holder();
        dead.renewsAt = Long.MAX_VALUE;
        for (int round = 0; round < 12; round++) {
            cluster.nodes().get(0).pause();
            cluster.run(2 * SECOND);
            cluster.nodes().get(0).resume();
            run(SECOND, () -> {});
        }
        assertThat(dead.exists()).isFalse();
    }

    @Case("S54/load")
    @Test
    void leaseThatEndsDuringTheGraceEarnsAnotherNoSecondOne() {
        start(1, 1);
        write(new MvccCommand.Grant(100, 1000));
        Holder dead = new Holder();
        dead.renewsAt = Long.MAX_VALUE;
        for (int round = 0; round < 9; round++) {
            cluster.nodes().get(0).pause();
            cluster.run(2 * SECOND);
            cluster.nodes().get(0).resume();
            if (round == 5) {
                write(new MvccCommand.Revoke(100, new byte[0]));
            }
            run(SECOND, () -> {});
        }
        assertThat(dead.exists()).isFalse();
    }

    /** The limit of the grace is for leases that stay overdue, which this one never does. */
    @Case("S54/load")
    @Test
    void holderThatRenewsBetweenEndlessStallsKeepsItsLease() {
        start(1, 1);
        Holder slow = new Holder();
        for (int round = 0; round < 20; round++) {
            cluster.nodes().get(0).pause();
            cluster.run(LONGEST_STALL);
            cluster.nodes().get(0).resume();
            cluster.run(14 * STEP);
            run(3 * STEP, () -> assertThat(slow.exists()).isTrue());
        }
    }

    @Case("S54/load")
    @Test
    void leaseCanBeRenewedAfterAGrantThatTookLongerThanItsTtl() {
        start(1, 1);
        cluster.nodes().forEach(node -> node.stallDisk(4 * SECOND, () -> {}));
        CapturedReply<Result> grant = cluster.propose(
                cluster.leader(), SessionStamp.NONE, new MvccCommand.Grant(1, 3000));
        cluster.await("the grant succeeds", 5 * SECOND, () -> grant.value() != null);
        cluster.run(SECOND);
        CapturedReply<Result> renewal = cluster.propose(
                cluster.leader(), SessionStamp.NONE, new MvccCommand.Renew(List.of(1L)));
        cluster.run(SECOND);
        assertThat(renewal.value())
                .isInstanceOfSatisfying(
                        Renewed.class, renewed -> assertThat(renewed.leases()).hasSize(1));
    }

    @Case("S54/load")
    @Test
    void pauseOfASoleVoterCostsNoLease() {
        start(1, 1);
        Holder punctual = new Holder();
        cluster.nodes().get(0).pause();
        cluster.run(LONGEST_STALL);
        cluster.nodes().get(0).resume();
        cluster.run(10 * STEP);
        run(5 * SECOND, () -> assertThat(punctual.exists()).isTrue());
    }

    @Case("S54/load")
    @Test
    void renewalBehindAnExpiryOrARevocationIsNotConfirmed() {
        Holder late = new Holder();
        Holder revoked = new Holder();
        late.renewsAt = Long.MAX_VALUE;
        run(late.trustedUntil - now() - 3 * STEP, () -> {});
        cluster.world().coordination().stallApplying(3 * SECOND);
        cluster.run(SECOND);
        cluster.propose(
                cluster.leader(),
                SessionStamp.NONE,
                new MvccCommand.Revoke(revoked.lease, new byte[0]));
        cluster.run(STEP);
        for (Holder holder : holders) {
            holder.reply = null;
            holder.renewsAt = 0;
            holder.trustedUntil = 0;
        }
        run(5 * SECOND, () -> assertThat(holders).noneMatch(Holder::isTrusted));
        assertThat(holders).noneMatch(Holder::exists);
    }

    @Case("S54/load")
    @Test
    void isolatedLeaderConfirmsNoRenewal() {
        Holder holder = new Holder();
        cluster.isolate(cluster.leader());
        holder.step();
        cluster.run(5 * SECOND);
        assertThat(Objects.requireNonNull(holder.reply).refusal())
                .isEqualTo(Refusal.Reason.UNKNOWN);
    }
}
