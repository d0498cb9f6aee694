package io.raftctl.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FeatureLevelRaiseCommandTest {
    @ParameterizedTest
    @CsvSource({"3, true, 5", "4, false, 4", "9, false, 5"})
    void asksForTheLevelOfTheClustersRelease(int supported, boolean mixed, int asked) {
        try (FakeCluster cluster = new FakeCluster()) {
            cluster.on(OpCase.STATUS, (node, request, body) -> {
                var status = node.status().setFeatureLevel(2).setMaxFeatureLevel(supported);
                if (mixed) {
                    status.addHeldBackByBuilder().setNode("n2").setFeatureLevel(supported);
                }
                return Answer.of(Response.newBuilder().setStatus(status));
            });
            cluster.on(
                    OpCase.CHANGE_MEMBERS,
                    (node, request, body) -> Answer.failed(
                            ErrorCode.REFUSED,
                            "asked for " + request.getChangeMembers().getRaiseLevel()));
            assertThat(cluster.cli().run("feature-level", "raise", "--yes").err())
                    .contains("asked for " + asked);
        }
    }
}
