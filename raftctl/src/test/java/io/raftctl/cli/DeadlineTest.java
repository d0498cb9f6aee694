package io.raftctl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class DeadlineTest {
    private final Deadline past = Deadline.after(Duration.ofSeconds(-1));
    private final Deadline distant = Deadline.after(Duration.ofDays(1));

    @Test
    void pollsUntilTheConditionHolds() {
        AtomicInteger polls = new AtomicInteger();

        assertThat(distant.await(() -> polls.incrementAndGet() == 3)).isTrue();
        assertThat(polls).hasValue(3);
    }

    @Test
    void pollsOnceEvenIfTheTimeIsUp() {
        assertThat(past.await(() -> true)).isTrue();
        assertThat(past.await(() -> false)).isFalse();
    }

    @Test
    void timeLeftStaysWithinItsBounds() {
        assertThat(past.left()).isZero();
        assertThat(past.left(Duration.ofSeconds(1), Duration.ofSeconds(5))).hasSeconds(1);
        assertThat(distant.left(Duration.ofSeconds(1), Duration.ofSeconds(5))).hasSeconds(5);
    }

    @Test
    void interruptEndsTheWaitAndStaysSet() {
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> distant.await(() -> false)).hasMessage("interrupted");
        assertThat(Thread.interrupted()).isTrue();
    }
}
