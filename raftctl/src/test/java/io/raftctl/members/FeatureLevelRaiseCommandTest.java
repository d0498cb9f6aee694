package io.raftctl.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.MembersChanged;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** A real cluster of this release is always at the highest level. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void dryRunSaysWhetherTheLevelWouldRise(boolean rises) {
        try (FakeCluster cluster = new FakeCluster()) {
            cluster.on(
                    OpCase.CHANGE_MEMBERS,
                    (node, request, body) -> Answer.of(Response.newBuilder()
                            .setMembersChanged(MembersChanged.newBuilder().setUnchanged(!rises))));
            assertThat(cluster.cli()
                            .run("feature-level", "raise", "--dry-run", "-o", "json")
                            .out())
                    .contains("\"changed\":false", "\"wouldChange\":" + rises);
        }
    }
}
