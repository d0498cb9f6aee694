package io.raftctl.keys.kv;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Option;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Increment;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Written;
import io.raftd.text.Step;

/**
 * Implements {@code raftctl kv incr}, which atomically increments an integer value and prints the
 * result.
 */
final class KvIncrCommand extends Verb {

    private final Value<String> key = syntax.text("KEY", "the key").required();
    private final Option<Long> amount =
            syntax.number("N", "the amount to add; may be negative (default 1)");
    private final Option<Long> byOption = syntax.number("--by N", "the same as the argument N");

    KvIncrCommand() {
        super(Effect.PUTS_KEY, """
                Increment an integer value
                Prints the result. A key that does not exist counts as 0. The value must be a
                decimal 64-bit integer. It must not contain blanks, a newline, a plus sign or
                leading zeros.
                $ raftctl kv incr visits
                $ raftctl kv incr visits 10
                $ raftctl kv incr stock -3
                """);
    }

    /** Rejects {@code kv incr -3}. A key that starts with a dash must come after {@code --}. */
    private void checkKey() {
        if (key.get().startsWith("-") && !globals().invocation().arguments().contains("--")) {
            throw Failure.usage("KEY is missing before '" + key.get() + "'")
                    .withNext(Step.run("kv", "incr", "KEY", key.get()));
        }
    }

    private long amount() {
        if (amount.get() != null && byOption.get() != null) {
            throw Failure.usage("the amount is specified twice: " + amount.get() + " and --by "
                            + byOption.get())
                    .withNext("omit one of them");
        }
        return amount.get() != null ? amount.get() : byOption.get() != null ? byOption.get() : 1;
    }

    @Override
    protected void run() {
        checkKey();
        long by = amount();
        ClusterClient client = client();
        Request.Builder increment = Request.newBuilder()
                .setIncrement(
                        Increment.newBuilder().setKey(KvCommand.key(key.get())).setBy(by));
        Outcome outcome = client.call(increment.build(), ByteString.EMPTY);
        if (outcome.code() == ErrorCode.FAILED) {
            Outcome read = client.get(KvCommand.key(key.get()), false);
            if (read.ok()) {
                throw KvFailures.ofIncrement(outcome, key.get(), by, read.body());
            }
        }
        Written written = KvCommand.written(globals(), outcome);
        print(
                String.valueOf(written.getValue()),
                json -> json.put("value", written.getValue())
                        .put("revision", written.getRevision()));
    }
}
