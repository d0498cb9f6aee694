package io.raftctl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.raftd.protocol.ErrorCode;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobTest {
    private final Failure unanswered = new Failure(
            ErrorCode.UNKNOWN_OUTCOME, "no answer", List.of(new Failure.Endpoint("h:1", "silent")));

    @ParameterizedTest
    @CsvSource({"'', false", "1h, true"})
    void progressProlongsAWaitOnlyWithoutATimeout(String timeout, boolean ends) {
        Globals globals = new Cli()
                .on(new HastyMachine())
                .with("RAFTCTL_TIMEOUT", timeout)
                .globals();
        Job job = Job.awaiting(globals, Duration.ofSeconds(15));
        globals.pause(Duration.ofSeconds(20));
        assertThat(job.isStalled()).isTrue();
        job.advanced();
        assertThat(job.isStalled()).isFalse();
        assertThat(job.isOver()).isEqualTo(ends);
    }

    private Failure failAfter(@Nullable String soFar) {
        return catchThrowableOfType(
                Failure.class,
                () -> Job.inSteps(
                        () -> {
                            throw unanswered;
                        },
                        () -> soFar));
    }

    @Test
    void failureIsPartialOnlyAfterAChange() {
        assertThat(failAfter(null)).isSameAs(unanswered);
        assertThat(failAfter("stopped after 1").exit()).isEqualTo(11);
        assertThat(failAfter("stopped after 1").text())
                .contains("stopped after 1", "h:1", "no answer", "fix the cause");
    }

    @Test
    void signalBlamesNoNode() {
        Thread.currentThread().interrupt();
        Failure failure = failAfter("stopped after 1");
        assertThat(Thread.interrupted()).isTrue();
        assertThat(failure.text()).doesNotContain("h:1").endsWith("next: run this command again");
    }
}
