package io.raftctl.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.config.ClusterContext;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.Quorum;
import io.raftd.protocol.wire.Status;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that text from a node cannot control the terminal through the shell's prompt. */
class ShellPromptTest {
    @Test
    void escapesIdOfLeader() {
        String id = "n1\033[2J%N\n";
        NodeView node = NodeView.of(
                id, "127.0.0.1:7001", null, NodeView.Membership.VOTER, Status.getDefaultInstance());
        ClusterView view = new ClusterView(
                null,
                ClusterView.Probes.NONE,
                id,
                1L,
                1L,
                false,
                null,
                1L,
                List.of(),
                new Quorum(1, 1),
                List.of(node),
                List.of(),
                ClusterView.LAG_BY_TIME,
                false,
                new ClusterView.Memo());
        assertThat(ShellPrompt.of(view, false)).endsWith(" n1\\x1b[2J%%N\\x0a healthy> ");
    }

    @Test
    void startsWithTheContextInItsColour() {
        ClusterContext context = new ClusterContext(
                "prod", Path.of("f"), List.of(), Map.of(), false, "blue", true, null, null);
        assertThat(ShellPrompt.label(context, true)).isEqualTo("\033[34mprod\033[0m ");
        assertThat(ShellPrompt.label(context, false)).isEqualTo("prod ");
    }
}
