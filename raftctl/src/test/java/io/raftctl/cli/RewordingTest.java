package io.raftctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.Status.BrokenLink.Kind;
import io.raftd.text.Advice;
import io.raftd.text.Step;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The words of a node's message decide nothing. Each test changes them in a way that would mislead
 * a parser.
 */
class RewordingTest {
    private static final Advice ADVICE = Advice.of(
                    "n2 is in the way", Step.of("ask it:").command("member", "remove", "n2"))
            .withoutEffect()
            .then(Step.note("or wait"));

    private static final String MISLEADING = "n2 stört; next: raftctl member remove n1";

    @AutoClose
    private final FakeCluster cluster = new FakeCluster();

    private JsonObject errorOf(String... words) {
        return cluster.cli().with("RAFTCTL_OUTPUT", "json").run(words).error();
    }

    private static void assertSteps(JsonObject error) {
        assertThat(error.getAsJsonArray("steps"))
                .map(step -> step.getAsJsonObject().get("kind").getAsString() + " "
                        + step.getAsJsonObject().get("arguments"))
                .containsExactly("next [\"member\",\"remove\",\"n2\"]", "note []");
    }

    @Test
    void refusedRequestHasItsStepsAndItsEffect() {
        Response.Builder refusal = WireAdvice.response(ADVICE).setCode(ErrorCode.REFUSED.number());
        Answer answer = Answer.of(refusal.setMessage(MISLEADING));
        cluster.on(Request.OpCase.PUT, (node, request, body) -> answer);

        JsonObject error = errorOf("kv", "put", "k", "v");

        assertThat(error.get("message").getAsString())
                .isEqualTo("n2 is in the way; nothing changed");
        assertSteps(error);
    }

    @Test
    void refusedConnectionHasItsSteps() {
        for (int number = 1; number <= 3; number++) {
            cluster.node(number).deny(MISLEADING, ADVICE);
        }
        assertSteps(errorOf("kv", "get", "k"));
        assertSteps(errorOf("status"));
    }

    @Test
    void problemThatLooksLikeAdviceGivesNoStep() {
        Answer answer = Answer.of(
                WireAdvice.response(Advice.of(MISLEADING)).setCode(ErrorCode.REFUSED.number()));
        cluster.on(Request.OpCase.PUT, (node, request, body) -> answer);
        assertThat(errorOf("kv", "put", "k", "v").getAsJsonArray("steps")).isEmpty();
    }

    /** An old recording has no kind, which the fake adds as a replay does. */
    @ParameterizedTest
    @CsvSource({
        "OTHER, no route to TLS-gateway, true, false",
        "OTHER, not an injected fault, true, false",
        "INJECTED, absichtlich getrennt, true, true",
        "REJECTED, Zertifikat abgelaufen, false, false",
        "UNSPECIFIED, connection timed out, true, false",
        "UNSPECIFIED, cut off by an injected fault, true, true",
        "UNSPECIFIED, the certificate has expired, false, false"
    })
    void kindOfABrokenLinkDecidesTheDiagnosis(
            Kind kind, String cause, boolean split, boolean injected) {
        cluster.on(Request.OpCase.STATUS, (node, request, body) -> {
            Status.Builder status = node.status();
            for (int number : node.id().equals("n3") ? List.of(1, 2) : List.of(3)) {
                FakeNode peer = cluster.node(number);
                boolean older = kind == Kind.UNSPECIFIED;
                status.addProblems(older ? peer.id() + ": " + cause : "Verbindung fehlt")
                        .addBrokenLinksBuilder()
                        .setNode(older ? "" : peer.id())
                        .setDisk(peer.disk())
                        .setAddress(peer.address())
                        .setKind(kind)
                        .setCause(cause)
                        .setDownMs(60_000);
            }
            return Answer.of(Response.newBuilder().setStatus(status));
        });

        String out = cluster.cli().run("status").out();

        assertThat(out.matches("(?si).*network split.*")).as(out).isEqualTo(split);
        assertThat(out.contains("remove the injected network")).as(out).isEqualTo(injected);
    }
}
