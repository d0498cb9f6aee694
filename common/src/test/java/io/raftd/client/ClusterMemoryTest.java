package io.raftd.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Welcome;
import io.raftd.testing.ScriptedNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a client reuses the cluster id and members that an earlier client learned. */
class ClusterMemoryTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("k");

    private final ClusterMemory memory = new ClusterMemory();
    private final ScriptedNode given;
    private final ScriptedNode other;

    ClusterMemoryTest() throws IOException {
        given = new ScriptedNode("n1");
        other = new ScriptedNode("n2");
    }

    @BeforeEach
    void begin() throws IOException {
        cluster("0123456789abcdef");
        assertThat(put()).isEqualTo(ErrorCode.OK);
        // Either node may have got that request, because a slow leader is not waited for.
        other.requests.clear();
        given.down();
    }

    @AfterEach
    void end() throws IOException {
        given.close();
        other.close();
    }

    @Test
    void nextClientFindsTheClusterWhenItsEndpointIsDown() {
        assertThat(put()).isEqualTo(ErrorCode.OK);
        assertThat(other.requests).hasSize(1);
    }

    @Test
    void nextClientRejectsAnotherCluster() {
        cluster("another cluster!");
        assertThat(put()).isEqualTo(ErrorCode.MISMATCH);
        assertThat(other.requests).isEmpty();
    }

    /** Puts both nodes in the cluster with this id, with n2 as the leader. */
    private void cluster(String id) {
        for (ScriptedNode node : List.of(given, other)) {
            node.welcome(Welcome.newBuilder()
                    .setCluster(ByteString.copyFromUtf8(id))
                    .setLeader(other.info())
                    .addMembers(given.info())
                    .addMembers(other.info()));
        }
    }

    private ErrorCode put() {
        ClientOptions options = new ClientOptions(
                List.of(given.endpoint()), Duration.ofSeconds(5), Duration.ofSeconds(2));
        try (ClusterClient client = new ClusterClient(options, null, memory)) {
            return client.put(KEY, KEY).code();
        }
    }
}
