package io.raftctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Written;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@code --cluster} and {@code RAFTCTL_CLUSTER} restrict requests to the named cluster.
 */
class ClusterOptionTest {
    private static final String ID =
            Uuids.uuid(ByteString.copyFromUtf8("the cluster's id")).toString();
    private static final String OTHER = "9c41e7d2-5f0a-4b7e-8a36-0d6f1c2b3a49";

    private final FakeCluster cluster = new FakeCluster();
    private final AtomicInteger writes = new AtomicInteger();

    @BeforeEach
    void serve() {
        cluster.on(OpCase.PUT, (node, request, body) -> {
            writes.incrementAndGet();
            return Answer.of(
                    Response.newBuilder().setWritten(Written.newBuilder().setRevision(1)));
        });
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void writesToNamedCluster() {
        assertThat(cluster.cli().run("--cluster", ID, "kv", "put", "a", "1").exit())
                .isZero();
        assertThat(cluster.cli()
                        .with("RAFTCTL_CLUSTER", ID)
                        .run("kv", "put", "a", "1")
                        .exit())
                .isZero();
        assertThat(writes).hasValue(2);
    }

    @Test
    void refusesDifferentCluster() {
        Cli cli = cluster.cli().with("RAFTCTL_CLUSTER", OTHER);
        Result refused = cli.run("kv", "put", "a", "1");
        assertThat(refused.exit()).isEqualTo(6);
        assertThat(refused.err())
                .contains("belongs to another cluster, " + ID, "expected cluster is " + OTHER);
        assertThat(cli.run("bench", "put", "--duration", "1s").exit()).isEqualTo(6);
        assertThat(writes).hasValue(0);
        // The flag overrides the environment variable.
        assertThat(cli.run("kv", "put", "a", "1", "--cluster=" + ID).exit()).isZero();
    }

    @Test
    void rejectsMalformedClusterId() {
        for (String bad : new String[] {"9c41e7d2", "n1", "1-1-1-1-1"}) {
            Result result = cluster.cli().run("status", "--cluster", bad);
            assertThat(result.exit()).isEqualTo(2);
            assertThat(result.err())
                    .contains("'" + bad + "' is not a valid cluster id", "raftctl status");
        }
        Result variable = cluster.cli().with("RAFTCTL_CLUSTER", "x").run("status");
        assertThat(variable.exit()).isEqualTo(2);
        assertThat(variable.err()).contains("RAFTCTL_CLUSTER: 'x' is not a valid cluster id");
    }
}
