package io.raftd.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftd.client.RequestOutcome.Verdict;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.wire.Response;
import io.raftd.testing.ScriptedNode;
import io.raftd.text.Advice;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how the client handles STATE_FULL, the error for a store that has reached its size limit.
 * Clients of version 0.1 do not know this error. A node therefore sends FAILED as the response
 * code, and puts STATE_FULL in a separate field called the precise code.
 */
class FullStateTest {
    private static final ByteString TEXT = ByteString.copyFromUtf8("k");

    @ParameterizedTest
    @CsvSource({"25, STATE_FULL", "0, FAILED", "9999, FAILED"})
    void prefersAKnownPreciseCode(int precise, ErrorCode expected) throws Exception {
        try (ScriptedNode node = new ScriptedNode("n1")) {
            node.script((request, body, exchange) -> exchange.answer(
                    Response.newBuilder()
                            .setCode(ErrorCode.FAILED.number())
                            .setPreciseCode(precise),
                    Frame.EMPTY));
            Duration timeout = Duration.ofSeconds(20);
            ClientOptions options = new ClientOptions(List.of(node.endpoint()), timeout, timeout);
            try (ClusterClient client = new ClusterClient(options)) {
                assertThat(client.put(TEXT, TEXT).code()).isEqualTo(expected);
            }
        }
    }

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
