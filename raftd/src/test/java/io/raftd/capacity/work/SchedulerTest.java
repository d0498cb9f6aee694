package io.raftd.capacity.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that turns are bounded, and that clients share them fairly. */
class SchedulerTest {
    private int turnsRequested;
    private final Scheduler scheduler = new Scheduler(() -> turnsRequested++);

    /** A job that never ends, and counts the keys that it has visited. */
    private static final class Endless implements Job {
        long keys;

        @Override
        public boolean run(WorkBudget budget) {
            for (; !budget.isUsedUp(); keys++) {
                budget.spend(WorkBudget.KEY);
            }
            return true;
        }
    }

    @Test
    void turnIsBoundedHoweverManyTasksWait() {
        List<Integer> done = new ArrayList<>();
        Lane lane = scheduler.lane();
        IntStream.range(0, 10_000).forEach(i -> lane.execute(() -> done.add(i)));
        assertThat(turnsRequested).isOne();
        assertThat(scheduler.runTurn()).isLessThan(Scheduler.TURN + 2L * Scheduler.SLICE);
        assertThat(done).hasSizeBetween(1, 2000);
        while (scheduler.hasWork()) {
            scheduler.runTurn();
        }
        assertThat(done).hasSize(10_000).isSorted();
    }

    @Test
    void jobRequestsNoTurnIfTheTurnInProgressRunsIt() {
        List<String> done = new ArrayList<>();
        scheduler.expectTurn();
        scheduler.lane().execute(() -> scheduler.lane().execute(() -> done.add("second job")));
        scheduler.runTurn();
        assertThat(done).containsExactly("second job");
        assertThat(turnsRequested).isZero();
        scheduler.lane().execute(() -> {});
        assertThat(turnsRequested).isOne();
    }

    @Test
    void clientWithManyJobsGetsNoMoreThanAClientWithOne() {
        Lane greedy = scheduler.lane();
        List<Endless> many = Stream.generate(Endless::new).limit(100).toList();
        many.forEach(greedy::submit);
        Endless one = new Endless();
        scheduler.lane().submit(one);
        for (int i = 0; i < 50; i++) {
            scheduler.runTurn();
        }
        assertThat(many.stream().mapToLong(job -> job.keys).sum()).isEqualTo(one.keys);
        assertThat(many).allMatch(job -> job.keys > 0);
    }

    @Test
    void idleClientIsServedInTheNextTurnAmongManyBusyOnes() {
        for (int i = 0; i < 100; i++) {
            scheduler.lane().submit(new Endless());
        }
        for (int i = 0; i < 100; i++) {
            scheduler.runTurn();
        }
        List<String> done = new ArrayList<>();
        scheduler.lane().execute(() -> done.add("small"));
        scheduler.runTurn();
        assertThat(done).containsExactly("small");
    }

    @Test
    void laneThatIsNotReadyCostsNothingUntilItIsResumed() {
        boolean[] ready = {false};
        Lane lane = scheduler.lane(() -> ready[0]);
        Endless job = new Endless();
        lane.submit(job);
        scheduler.runTurn();
        lane.resume();
        assertThat(scheduler.hasWork()).isFalse();
        assertThat(job.keys).isZero();
        ready[0] = true;
        lane.resume();
        scheduler.runTurn();
        assertThat(job.keys).isPositive();
    }
}
