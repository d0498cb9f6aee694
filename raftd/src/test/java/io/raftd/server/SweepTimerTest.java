package io.raftd.server;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.MockTicker;
import io.netty.util.concurrent.Ticker;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests at which times of a simulated clock the sweeps run. */
class SweepTimerTest {
    private final MockTicker clock = Ticker.newMockTicker();
    private final EmbeddedChannel loop = EmbeddedChannel.builder().ticker(clock).build();
    private final List<Long> sweptAtMs = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();
    private Runnable work = () -> {};
    private final SweepTimer timer =
            new SweepTimer(loop.eventLoop(), 50, this::sweep, failures::add);

    private void sweep() {
        sweptAtMs.add(clock.nanoTime() / 1_000_000);
        work.run();
    }

    private void pass(int ms) {
        for (int i = 0; i < ms; i++) {
            clock.advance(1, MILLISECONDS);
            loop.runPendingTasks();
        }
    }

    @Test
    void sweepsAreFrequentOnlyWhileSomethingIsDue() {
        pass(1020);
        work = timer::hurry;
        timer.hurry();
        pass(100);
        work = () -> {};
        pass(900);
        assertThat(sweptAtMs).containsExactly(500L, 1000L, 1050L, 1100L, 1150L, 1500L, 2000L);
    }

    @Test
    void constantActivityDoesNotPostponeTheSweep() {
        for (int ms = 0; ms < 150; ms++) {
            timer.hurry();
            pass(1);
        }
        assertThat(sweptAtMs).containsExactly(50L, 100L, 150L);
    }

    @Test
    void stoppedTimerStaysStopped() {
        work = timer::stop;
        pass(1000);
        timer.hurry();
        pass(1000);
        assertThat(sweptAtMs).containsExactly(500L);
        assertThat(failures).isEmpty();
    }

    @Test
    void failedSweepIsFatal() {
        work = () -> {
            throw new IllegalStateException("broken");
        };
        pass(500);
        assertThat(failures).singleElement().isInstanceOf(IllegalStateException.class);
    }
}
