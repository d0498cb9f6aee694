package io.raftctl.keys.kv;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Failure;
import io.raftctl.cli.TypedKey;
import io.raftctl.cli.output.Text;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Step;

import java.util.List;

/** Explains why a request for a key failed, and what to do next. */
final class KvFailures {
    private KvFailures() {}

    static Failure ofRead(Outcome outcome, boolean stale) {
        Failure failure = Failure.of(outcome);
        if (stale
                || outcome.code() != ErrorCode.NO_QUORUM && outcome.code() != ErrorCode.NO_LEADER) {
            return failure;
        }
        return failure.withMessage("no quorum to confirm the read")
                .withNext(
                        Step.of("add --stale (the result may be old), or run:").command("doctor"));
    }

    static Failure ofWrite(Outcome outcome) {
        Failure failure = Failure.of(outcome);
        if (outcome.code() != ErrorCode.UNKNOWN_OUTCOME) {
            return failure;
        }
        Failure advised = failure.withNext("read the key to check before you try again");
        // After Ctrl-C, the message already says that the write may still take effect.
        return Thread.currentThread().isInterrupted()
                ? advised
                : advised.withMessage("the write may have taken effect")
                        .withDetails(List.of(String.valueOf(failure.getMessage())));
    }

    static Failure missing(String key, SnapshotOption snapshot) {
        Failure failure = new Failure(
                ErrorCode.NOT_FOUND,
                "key '" + key + "' does not exist"
                        + (snapshot.path() == null ? "" : " in the backup"));
        String prefix = TypedKey.intendedPrefix(key);
        return prefix == null
                ? failure
                : failure.withNext(Step.note("to list the keys with that prefix:")
                        .command("kv", "scan", snapshot.words(), TypedKey.argument(prefix)));
    }

    static Failure compacted(long revision, long oldest) {
        return new Failure(
                        ErrorCode.NOT_FOUND,
                        "revision " + revision
                                + " is no longer retained; the history begins at revision "
                                + oldest)
                .withNext("use revision " + oldest + " or later");
    }

    static Failure future(long revision, long newest) {
        return new Failure(ErrorCode.NOT_FOUND, "revision " + revision + " does not exist yet")
                .withNext("use revision " + newest + " or earlier");
    }

    /** Explains why the condition of {@code kv cas} did not hold. */
    static Failure ofComparison(Outcome outcome, String key, boolean expectedAbsent) {
        Failure failure = Failure.of(outcome);
        String prefix = "nothing written: '" + key + "' ";
        if (outcome.response().getGot().getVersion() == 0) {
            return failure.withMessage(prefix + "does not exist")
                    .withNext("use --absent to create it");
        }
        String state = expectedAbsent
                ? "already exists"
                : "changed at revision " + outcome.response().getGot().getModRevision();
        return failure.withMessage(prefix + state)
                .withNext(Step.run("kv", "get", TypedKey.argument(key)));
    }

    /**
     * Explains why {@code kv incr} was refused. The refusal does not contain the value, so the
     * caller reads it afterwards. If that value does not explain the refusal, the node's message is
     * kept.
     */
    static Failure ofIncrement(Outcome outcome, String key, long by, ByteString value) {
        Failure failure = Failure.of(outcome);
        String text = value.toStringUtf8();
        List<String> put = Step.run("kv", "put", TypedKey.argument(key)).arguments();
        Failure notInteger = failure.withMessage("the value of '" + key + "' is not an integer");
        String shown = "'" + Text.start(Text.printable(value.toByteArray())) + "'";
        long number;
        try {
            number = Long.parseLong(text.strip());
        } catch (NumberFormatException e) {
            String detail = text.strip().matches("[-+]?[0-9]+")
                    ? shown + " does not fit in 64 bits"
                    : "it is " + shown;
            return notInteger
                    .withDetails(List.of(detail))
                    .withNext(
                            Step.note("use another key, or overwrite this one:").command(put, 0));
        }
        if (!text.equals(Long.toString(number))) {
            return notInteger
                    .withDetails(List.of(shown + " " + flaw(text)))
                    .withNext(Step.run(put, number));
        }
        boolean overflows = by > 0 ? number > Long.MAX_VALUE - by : number < Long.MIN_VALUE - by;
        return overflows
                ? failure.withMessage("nothing written: " + number + " + " + by
                                + " does not fit in 64 bits")
                        .withNext(Step.note("use a smaller amount, or reset the value:")
                                .command(put, 0))
                : failure;
    }

    /** Says how the text of an integer differs from the only spelling that nodes accept. */
    private static String flaw(String text) {
        if (text.endsWith("\n")) {
            return "ends with a newline; echo adds one, printf does not";
        }
        if (!text.equals(text.strip())) {
            return "has whitespace before or after the number";
        }
        if (text.startsWith("+")) {
            return "starts with a plus sign";
        }
        return text.matches("-?0.*") ? "has a leading zero" : "has digits other than 0 to 9";
    }
}
