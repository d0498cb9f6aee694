package io.raftctl.health.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.raftctl.cli.Cli;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.LogMessage;
import io.raftd.protocol.wire.MessagesPage;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.testing.FreePorts;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests {@code member messages}. A node without an entry in {@link #pages} is an old one. */
class MemberMessagesCommandTest {
    private static final long NOON_MS = 1_700_049_600_000L;

    private final Map<String, MessagesPage.Builder> pages = new ConcurrentHashMap<>();
    private final FakeCluster cluster = new FakeCluster()
            .on(Request.OpCase.MESSAGES_READ, (node, request, body) -> {
                MessagesPage.Builder page = pages.get(node.id());
                return page == null
                        ? Answer.failed(ErrorCode.FAILED, "out of memory")
                        : Answer.of(Response.newBuilder().setMessages(page));
            });

    @AfterEach
    void close() {
        cluster.close();
    }

    private LogMessage.Builder write(String node, long second, String level, String text) {
        return pages.computeIfAbsent(node, id -> MessagesPage.newBuilder())
                .addMessagesBuilder()
                .setTimeMs(NOON_MS + 1000 * second)
                .setLevel(level)
                .setPart("Part")
                .setText(text);
    }

    private Cli.Result run(String options) {
        return cluster.cli().run(("member messages " + options).split(" "));
    }

    @Test
    void mergesByTimeButKeepsEachNodesOrder() {
        write("n1", 1, "info", "first");
        write("n1", 4, "info", "third");
        write("n1", 0, "warn", "after the clock was set back");
        write("n2", 2, "error", "second").setStackTrace("Bug: why\n\tat Some.run()\n");
        Cli.Result result = run("-o wide");
        assertThat(result.out()).isEqualTo("""
                2023-11-15T12:00:01.000Z n1 INFO  Part: first
                2023-11-15T12:00:02.000Z n2 ERROR Part: second
                    Bug: why
                    at Some.run()
                2023-11-15T12:00:04.000Z n1 INFO  Part: third
                2023-11-15T12:00:00.000Z n1 WARN  Part: after the clock was set back
                """);
        assertThat(result.err()).contains("the messages of n3 are missing: out of memory");
        assertThat(result.exit()).isZero();
    }

    @Test
    void selectsByNodeLevelTimeAndNumber() {
        write("n1", 1, "warn", "old");
        write("n1", 5, "warn", "new");
        write("n1", 6, "info", "minor");
        write("n2", 7, "warn", "other");
        assertThat(run("n1 --level WARNING --last 1").out()).hasLineCount(1).contains("new");
        assertThat(run("--since 2023-11-15T12:00:06Z").out())
                .hasLineCount(2)
                .contains("minor", "other");
        assertThat(run("--level loud").err()).contains("'loud' is not a valid log level");
    }

    @Test
    void saysThatMessagesAreGoneOnlyIfTheyWereAskedFor() {
        write("n1", 5, "info", "kept");
        pages.computeIfPresent("n1", (id, page) -> page.setDroppedUntilMs(NOON_MS + 4000));
        assertThat(run("n1").err())
                .contains("n1 has dropped those that it logged up to", "12:00:04");
        assertThat(run("n1 --last 2").err()).contains("dropped");
        assertThat(run("n1 --last 1").err()).isEmpty();
        assertThat(run("n1 --since 2023-11-15T12:00:05Z").err()).doesNotContain("dropped");
    }

    @Test
    void saysThatARestartHasCutOffTheMessages() {
        write("n1", 5, "info", "kept");
        assertThat(run("n1 --since 2001-01-01T00:00:00Z").err()).contains("n1 started at");
        assertThat(run("n1 --since 10s").err()).isEmpty();
    }

    @Test
    void whatANodeWroteStaysText() {
        write("n1", 1, "\033[5m", "a\033[2J\nb").setPart("\r").setStackTrace("\033]0;x\007");
        assertThat(run("n1").out()).hasLineCount(2).doesNotContain("\033", "\r", "\007");
    }

    @Test
    void jsonNamesTheNodesThatAreMissing() {
        write("n1", 1, "info", "text");
        JsonObject json = run("-o json").json();
        assertThat(json.getAsJsonArray("messages").get(0))
                .hasToString("{\"time\":\"2023-11-15T12:00:01.000Z\",\"node\":\"n1\","
                        + "\"level\":\"info\",\"part\":\"Part\",\"message\":\"text\","
                        + "\"stackTrace\":null}");
        assertThat(json.get("missingNodes")).hasToString("[\"n2\",\"n3\"]");
    }

    @Test
    void memberAndItsWaitingNamesakeAreToldApart() {
        FakeNode namesake = cluster.wipe(cluster.start("n3"));
        cluster.on(Request.OpCase.MESSAGES_READ, (node, request, body) -> {
            Response.Builder response = Response.newBuilder();
            response.getMessagesBuilder().addMessagesBuilder().setText("at " + node.address());
            return Answer.of(response);
        });
        String endpoints = " -e " + namesake.address() + "," + cluster.endpoints() + ",127.0.0.1:"
                + FreePorts.one();
        Cli.Result all = run(endpoints.strip());
        assertThat(all.out())
                .hasLineCount(4)
                .containsPattern("n3/\\w{8} .* at " + namesake.address());
        assertThat(all.err()).as("an endpoint that is no member is not missed").isEmpty();
        assertThat(run("n3" + endpoints).out()).endsWith("at " + cluster.node(3).address() + "\n");
    }

    @Test
    void failsIfNoAskedNodeCanAnswer() {
        Cli.Result result = run("n3");
        assertThat(result.exit()).isEqualTo(3);
        assertThat(result.err()).contains("out of memory", "raftctl doctor");
        assertThat(run("n9").exit()).isEqualTo(7);
    }
}
