package io.raftd.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.client.RequestOutcome.Verdict;
import io.raftd.protocol.ErrorCode;
import org.junit.jupiter.api.Test;

/** Tests how a denial ends a request that was sent to two nodes. */
class RequestOutcomeTest {
    private static RequestOutcome sentTwice(RetryPolicy policy) {
        RequestOutcome outcome = new RequestOutcome(policy);
        outcome.sent();
        outcome.sent();
        return outcome;
    }

    @Test
    void deniedWriteWaitsForItsOtherAttempt() {
        RequestOutcome write = sentTwice(RetryPolicy.WRITE);

        assertThat(write.answered(ErrorCode.DENIED, "needs writer")).isEqualTo(Verdict.AGAIN);
        assertThat(write.code()).isEqualTo(ErrorCode.UNKNOWN_OUTCOME);
        assertThat(write.answered(ErrorCode.DENIED, "needs writer")).isEqualTo(Verdict.FINAL);
        assertThat(write.code()).isEqualTo(ErrorCode.DENIED);
    }

    @Test
    void deniedReadEndsAtOnce() {
        assertThat(sentTwice(RetryPolicy.READ).answered(ErrorCode.DENIED, "needs reader"))
                .isEqualTo(Verdict.FINAL);
    }
}
