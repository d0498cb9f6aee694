package io.raftd.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.client.RequestOutcome.Verdict;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Advice;
import org.junit.jupiter.api.Test;

/** Tests how a refusal ends a request that was sent to two nodes. */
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

        assertThat(write.answered(ErrorCode.DENIED, Advice.of("needs writer")))
                .isEqualTo(Verdict.AGAIN);
        assertThat(write.code()).isEqualTo(ErrorCode.UNKNOWN_OUTCOME);
        assertThat(write.answered(ErrorCode.DENIED, Advice.of("needs writer")))
                .isEqualTo(Verdict.FINAL);
        assertThat(write.code()).isEqualTo(ErrorCode.DENIED);
    }

    @Test
    void redirectDoesNotHideTheLeadersRefusal() {
        RequestOutcome write = sentTwice(RetryPolicy.WRITE);
        write.answered(ErrorCode.NO_SPACE, Advice.of("the disks are full"));
        assertThat(write.answered(ErrorCode.NOT_LEADER, Advice.of("n1 leads")))
                .isEqualTo(Verdict.AGAIN);
        assertThat(write.code()).isEqualTo(ErrorCode.NO_SPACE);
        assertThat(write.message()).hasToString("the disks are full");
    }

    @Test
    void deniedReadEndsAtOnce() {
        assertThat(sentTwice(RetryPolicy.READ)
                        .answered(ErrorCode.DENIED, Advice.of("needs reader")))
                .isEqualTo(Verdict.FINAL);
    }

    @Test
    void writeInDoubtIsNotRepeatedInANewSession() {
        RequestOutcome write = new RequestOutcome(RetryPolicy.WRITE);
        write.sent();
        write.lost(true, Advice.of("reset"));
        write.sent();
        assertThat(write.answered(ErrorCode.SESSION_EXPIRED, Advice.of("expired")))
                .isEqualTo(RequestOutcome.Verdict.FINAL);
        assertThat(write.code()).isEqualTo(ErrorCode.UNKNOWN_OUTCOME);
    }
}
