package io.raftctl.members.restart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftctl.cli.Cli;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.cli.GoldenTranscript;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the plans and refusals of {@code raftctl restart}. RestartIT restarts real nodes. */
@Tag("slow")
class RestartCommandTest {
    private final FakeCluster cluster = new FakeCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void plansAndRefusals() {
        Cli learner = cluster.cli();
        assertThat(learner.run("member", "add", "n4", cluster.start("n4").address(), "--learner")
                        .exit())
                .isZero();
        Cli cli = cluster.cli();
        GoldenTranscript transcript = new GoldenTranscript()
                .replacing("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "TIME")
                .comment("n1 leads, and n4 is a learner")
                .run(cli, "restart", "--dry-run", "--", "ssh", "{host}", "restart", "raftd@{id}")
                .run(
                        cli,
                        "restart",
                        "--dry-run",
                        "--skip",
                        "n2,n4",
                        "-o",
                        "json",
                        "--",
                        "r",
                        "{id}")
                .run(cli, "restart", "--", "r", "{id}")
                .run(cli, "restart", "r", "{id}")
                .run(cli, "restart", "--skip", "n9", "--", "r", "{id}")
                .comment("every node has started within five minutes")
                .run(cli, "restart", "--since", "5m", "--force", "--", "r", "{id}");
        cluster.on(
                OpCase.RESTART_NOTICE, (node, request, body) -> Answer.of(Response.newBuilder()));
        transcript
                .comment("the command restarts nothing")
                .run(cli, "restart", "-qy", "--force", "--timeout", "1s", "--", "true", "{id}");
        cluster.on(
                OpCase.RESTART_NOTICE,
                (node, request, body) -> Answer.failed(ErrorCode.DENIED, "needs admin"));
        transcript.run(cli, "restart", "-qy", "--force", "--", "false", "{id}");
        cluster.node(3).close();
        transcript
                .comment("n3 is down")
                .run(cli, "restart", "--yes", "--", "r", "{id}")
                .run(cli, "restart", "--yes", "--skip", "n3,n4", "--", "r", "{id}")
                .run(cli, "restart", "--dry-run", "--since", "now", "--", "r", "{id}")
                .verify("restart");
    }

    @Test
    void waitsForTheEndOfAnElection() {
        cluster.holdElection();
        var ended = cluster.cli().run("restart", "--dry-run", "--", "r", "{id}");
        assertThat(ended.exit()).as(ended.err()).isZero();
        assertThat(ended.out()).containsSubsequence("r n2", "r n3", "r n1");
    }

    private void acceptNotices(Consumer<String> restart) {
        cluster.on(OpCase.RESTART_NOTICE, (node, request, body) -> {
            restart.accept(request.getRestartNotice().getNode());
            return Answer.of(Response.newBuilder());
        });
    }

    @Test
    void stopsWaitingForACommandThatHangsAndLeavesItRunning() {
        acceptNotices(id -> {});
        var ended = cluster.cli()
                .run("restart", "-qy", "--force", "--timeout", "1s", "--", "sleep", "60");
        Matcher pid = Pattern.compile("wait for process (\\d+)").matcher(ended.err());
        assertThat(pid.find()).as(ended.err()).isTrue();
        assertThat(ProcessHandle.of(Long.parseLong(pid.group(1))).orElseThrow().destroy())
                .isTrue();
        assertThat(ended.exit()).isEqualTo(11);
        assertThat(ended.err())
                .contains("the command for n2 is still running after 1 s", "--since");
    }

    @Test
    void nodeThatKeepsCrashingStopsTheRunInThePause() {
        List<String> restarted = new CopyOnWriteArrayList<>();
        acceptNotices(restarted::add);
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            Response.Builder response = Response.newBuilder().setStatus(node.status());
            response.getStatusBuilder().setUptimeMs(restarted.contains(node.id()) ? 0 : 90_000);
            return Answer.of(response);
        });
        var ended = cluster.cli()
                .run("restart", "-qy", "--force", "--pause", "30s", "--", "true", "{id}");
        assertThat(ended.err()).contains("n2 restarted unexpectedly");
        assertThat(ended.exit()).isEqualTo(11);
        assertThat(restarted).containsExactly("n2");
    }

    @Test
    void busyMemberIsNotTakenForOneThatIsDown() {
        cluster.node(3).crowd();
        var ended = cluster.cli().run("restart", "--yes", "--", "r", "{id}");
        assertThat(ended.err())
                .contains("n3 cannot be asked: too many connections")
                .doesNotContain("start n3");
        assertThat(ended.exit()).isEqualTo(6);
    }

    @Test
    void saysThatNoMemberRelays() {
        cluster.node(3).close();
        cluster.on(OpCase.STATUS, (node, request, body) -> {
            Response.Builder response = Response.newBuilder().setStatus(node.status());
            response.getStatusBuilder().clearProblems();
            return Answer.of(response);
        });
        var ended = cluster.cli().run("restart", "--yes", "--", "r", "{id}");
        assertThat(ended.err())
                .contains(
                        "n3 is up according to", "no member can relay", "a machine that can reach");
        assertThat(ended.exit()).isEqualTo(6);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "n1|-oProxyCommand:7001",
                "n1|a;reboot:7001",
                "n1|$(reboot):7001",
                "n1|a b:7001",
                "-n1|a:7001",
                "n1;reboot|a:7001",
                "{host}|a:7001"
            })
    void whatANodeReportsNeverBecomesAnOptionOrACommand(String id, String address) {
        CommandTemplate command = new CommandTemplate(List.of("ssh", "{host}", "restart", "{id}"));
        assertThatThrownBy(() -> command.of(node(id, address)))
                .hasMessageStartingWith("cannot build the restart command for " + id);
    }

    @Test
    void replacesPlaceholdersInsideArguments() {
        assertThat(new CommandTemplate(List.of("{id}@{host}", "--at={address}", "{other}"))
                        .of(node("n1", "[::1]:7001")))
                .containsExactly("n1@::1", "--at=[::1]:7001", "{other}");
    }

    private static NodeView node(String id, String address) {
        return NodeView.of(id, address, null, NodeView.Membership.VOTER, null);
    }
}
