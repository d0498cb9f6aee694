package io.raftctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that no subcommand passes control characters from a node on to the terminal. */
class ControlCharactersTest {
    private static final String CONTROLS = "\033[2J\u009b\007\177\u202e\r\nFORGED";

    private static final String VERBS = """
        status
        health
        health --nagios
        doctor
        dashboard --once
        wait voter=n9 --timeout 50ms
        member list
        member can-stop n2
        member remove n3 --dry-run
        leader show
        leader transfer --dry-run
        read-lease show
        events
        elections history
        log stats
        log show
        log compare
        snapshot list
        kv scan
        kv get k
        kv put k v
        """;

    /**
     * Appends control characters to every string that the nodes send, except in
     * {@code sparedFields}. Some runs spare the names or addresses, because a subcommand may stop
     * early if these are invalid.
     */
    @ParameterizedTest
    @ValueSource(strings = {"", "address", "address|state|role", "address|state|role|node|leader"})
    @Tag("slow")
    void escapesEverythingThatNodesSay(String sparedFields) {
        StringBuilder all = new StringBuilder();
        SoftAssertions softly = new SoftAssertions();
        try (FakeCluster cluster = cluster()) {
            for (int i = 1; i <= 3; i++) {
                cluster.node(i).rewrite(message -> withControls(message, sparedFields));
            }
            Cli cli = cluster.cli()
                    .with("RAFTCTL_STDOUT_TTY", "1")
                    .with("NO_COLOR", "1")
                    .with("RAFTCTL_TIMEOUT", "300ms");
            for (String verb : VERBS.lines().toList()) {
                for (String format : List.of("wide", "json")) {
                    String line = verb + " -o " + format;
                    softly.assertThatCode(() -> all.append(safeOutput(cli, line)))
                            .as(line)
                            .doesNotThrowAnyException();
                }
            }
        }
        softly.assertAll();
        assertThat(all).contains("\\x1b[2J", "\\u009b", "\\u007f");
    }

    private static String safeOutput(Cli cli, String line) {
        Cli.Result result = cli.run(line.split(" "));
        String output = result.out() + result.err();
        assertThat(output)
                .doesNotContain(
                        "\033", "\u009b", "\007", "\177", "\u202e", "\r", "\nFORGED", "Exception");
        return output;
    }

    private static FakeCluster cluster() {
        ByteString bytes = ByteString.copyFromUtf8(CONTROLS);
        // Leave out the newline. "kv get" prints only the value, and so does not escape newlines.
        byte[] value = CONTROLS.replace("\n", "").getBytes(StandardCharsets.UTF_8);
        return new FakeCluster()
                .on(
                        OpCase.STATUS,
                        (node, request, body) -> Answer.of(Response.newBuilder()
                                .setStatus(node.status()
                                        .addAlarms("alarm")
                                        .addProblems("problem")
                                        .setHint("hint"))))
                .on(OpCase.GET, (node, request, body) -> new Answer(Response.newBuilder(), value))
                .on(
                        OpCase.SCAN,
                        answer(response -> response.getPageBuilder()
                                .addItemsBuilder()
                                .setKey(bytes)
                                .setValue(bytes)))
                .on(
                        OpCase.LOG_STATS,
                        answer(response -> response.getLogStatsBuilder()
                                .addSegmentsBuilder()
                                .setFile("file")))
                .on(
                        OpCase.SNAPSHOT_LIST,
                        answer(response -> response.getSnapshotsListedBuilder()
                                .addSnapshotsBuilder()
                                .setDigest("digest")))
                .on(
                        OpCase.EVENTS_READ,
                        answer(response -> response.getEventsBuilder()
                                .setNode("n1")
                                .setLastSeq(1)
                                .addFlaws("flaw")
                                .addEventsBuilder()
                                .setSeq(1)
                                .setNode("n1")
                                .setType("vote")
                                .setTimeMs(System.currentTimeMillis())
                                .addFieldsBuilder()
                                .setName("for")
                                .setText("n2")));
    }

    private static FakeNode.Behaviour answer(Consumer<Response.Builder> fill) {
        return (node, request, body) -> {
            Response.Builder response = Response.newBuilder();
            fill.accept(response);
            return Answer.of(response);
        };
    }

    private static Message withControls(Message message, String spared) {
        Message.Builder copy = message.toBuilder();
        message.getAllFields().forEach((field, value) -> {
            if (!(value instanceof String && field.getName().matches(spared))) {
                copy.setField(field, valueWithControls(value, spared));
            }
        });
        return copy.build();
    }

    private static Object valueWithControls(Object value, String spared) {
        if (value instanceof List<?> list) {
            return list.stream().map(item -> valueWithControls(item, spared)).toList();
        }
        if (value instanceof Message message) {
            return withControls(message, spared);
        }
        return value instanceof String text ? text + CONTROLS : value;
    }
}
