package io.raftd.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.client.RequestOutcome.Verdict;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Advice;
import org.junit.jupiter.api.Test;

/** Tests how the client handles STATE_FULL, the error for a store that has reached its limit. */
class FullStateTest {
    /**
     * A STATE_FULL answer does not end a write while another attempt of that write is unanswered.
     * The other attempt might still succeed, so the client could only report an unknown outcome.
     */
    @Test
    void retriesUntilAllAttemptsAreAnswered() {
        RequestOutcome outcome = new RequestOutcome(RetryPolicy.WRITE);
        outcome.sent();
        outcome.sent();
        assertThat(outcome.answered(ErrorCode.STATE_FULL, Advice.of("full")))
                .isEqualTo(Verdict.AGAIN);
        assertThat(outcome.code()).isEqualTo(ErrorCode.UNKNOWN_OUTCOME);
        assertThat(outcome.answered(ErrorCode.NOT_LEADER, Advice.of("b leads")))
                .isEqualTo(Verdict.AGAIN);
        outcome.sent();
        assertThat(outcome.answered(ErrorCode.STATE_FULL, Advice.of("full")))
                .isEqualTo(Verdict.FINAL);
        assertThat(outcome.code()).isEqualTo(ErrorCode.STATE_FULL);
    }
}
