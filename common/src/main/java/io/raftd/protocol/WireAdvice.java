package io.raftd.protocol;

import io.raftd.protocol.wire.AdviceInfo;
import io.raftd.protocol.wire.Refused;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.TlsStatus;
import io.raftd.text.Advice;
import io.raftd.text.LinkFailure;
import io.raftd.text.LinkProblem;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.List;

/**
 * Converts {@link Advice} to the wire and back. A node sends each message twice: as one line of
 * text, and as an {@link AdviceInfo}. A message without steps may come as the line alone.
 */
public final class WireAdvice {
    private WireAdvice() {}

    public static AdviceInfo encode(Advice advice) {
        AdviceInfo.Builder wire = AdviceInfo.newBuilder()
                .setProblem(advice.problem())
                .setUnchanged(advice.unchanged());
        for (Step step : advice.steps()) {
            wire.addStepsBuilder()
                    .setText(step.text())
                    .addAllArguments(step.arguments())
                    .setConditional(step.kind() != Step.Kind.NEXT);
        }
        return wire.build();
    }

    /** Returns the advice of a message that has {@code fields} if {@code present}, and a line. */
    public static Advice decode(boolean present, AdviceInfo fields, String line) {
        return present ? decode(fields) : Advice.of(line);
    }

    private static Advice decode(AdviceInfo fields) {
        List<Step> steps = new ArrayList<>();
        for (AdviceInfo.Step step : fields.getStepsList()) {
            Step plain =
                    step.getConditional() ? Step.note(step.getText()) : Step.of(step.getText());
            steps.add(plain.command(step.getArgumentsList()));
        }
        return new Advice(fields.getProblem(), fields.getUnchanged(), steps);
    }

    /** Returns a response that says why a request has failed. It has no code yet. */
    public static Response.Builder response(Advice why) {
        return Response.newBuilder().setMessage(why.toString()).setAdvice(encode(why));
    }

    public static Advice of(Response response) {
        return decode(response.hasAdvice(), response.getAdvice(), response.getMessage());
    }

    public static Advice of(Refused refused) {
        return decode(refused.hasAdvice(), refused.getAdvice(), refused.getMessage());
    }

    /** Returns what a node waits for, and what its operator should do. */
    public static Advice hint(Status node) {
        return decode(node.getHintAdvice());
    }

    /** Returns why a node cannot use its newer TLS files. */
    public static Advice problem(TlsStatus tls) {
        return decode(tls.hasProblemAdvice(), tls.getProblemAdvice(), tls.getProblem());
    }

    public static Status.BrokenLink.Kind encode(LinkFailure kind) {
        return Status.BrokenLink.Kind.valueOf(kind.name());
    }

    /** Returns the kind of a link's failure. One that only a later release knows is OTHER. */
    public static LinkFailure kind(Status.BrokenLink link) {
        return switch (link.getKind()) {
            case REJECTED -> LinkFailure.REJECTED;
            case INJECTED -> LinkFailure.INJECTED;
            case OTHER, UNSPECIFIED, UNRECOGNIZED -> LinkFailure.OTHER;
        };
    }

    /** Returns the peers to which a node has no connection, each with the reason. */
    public static List<LinkProblem> linkProblems(Status node) {
        return node.getBrokenLinksList().stream()
                .map(link -> new LinkProblem(link.getNode(), kind(link), link.getCause()))
                .toList();
    }
}
