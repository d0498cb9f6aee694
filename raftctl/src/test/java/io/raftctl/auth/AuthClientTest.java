package io.raftctl.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Status;
import io.raftd.testing.ScriptedNode;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests the verbs on users against a node that does not know their requests. */
class AuthClientTest {
    @Test
    void namesTheNodesToUpgrade() throws IOException {
        Status.Builder status = Status.newBuilder().setNode("n1").setMaxFeatureLevel(3);
        try (ScriptedNode node = new ScriptedNode("n1").script((request, body, exchange) -> {
            if (request.hasStatus()) {
                exchange.answer(Response.newBuilder().setStatus(status), Frame.EMPTY);
            } else {
                exchange.answer(ErrorCode.INVALID, "this raftd does not support that request");
            }
        })) {
            Cli.Result result =
                    new Cli().run("-e", node.endpoint().toString(), "user", "add", "app:pw");
            assertThat(result.exit()).isEqualTo(ErrorCode.REFUSED.exit());
            assertThat(result.err()).contains("upgrade raftd on n1", "feature-level raise");
        }
    }
}
