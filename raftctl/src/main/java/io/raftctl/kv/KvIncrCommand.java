package io.raftctl.kv;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.cli.ParserSettings;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Increment;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Written;
import io.raftd.text.Step;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Implements {@code raftctl kv incr}, which atomically increments an integer value and prints the
 * result.
 */
final class KvIncrCommand extends Verb implements Callable<Integer>, ParserSettings {
    private CommandSpec spec = CommandSpec.create();

    private String key = "";
    private @Nullable Long amount;
    private @Nullable Long byOption;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Increment an integer value",
                "Prints the result. A key that does not exist counts as 0. The value must"
                        + " be a decimal 64-bit integer. It must not contain blanks, a"
                        + " newline, a plus sign or leading zeros.");
        syntax.parameter("KEY").about("the key").takes(String.class, value -> key = value);
        syntax.optionalParameter("N")
                .about("the amount to add; may be negative (default 1)")
                .takes(Long.class, value -> amount = value);
        syntax.option("--by")
                .label("N")
                .about("another way to give N")
                .takes(Long.class, value -> byOption = value);
        globals().fence().describe(syntax);
        syntax.examples(
                "raftctl kv incr visits", "raftctl kv incr visits 10", "raftctl kv incr stock -3");
    }

    @Override
    public void adapt(CommandSpec incr) {

        spec = incr;
    }

    /** Rejects {@code kv incr -3}. A key that starts with a dash must come after {@code --}. */
    private void checkKey() {
        if (key.startsWith("-")
                && !spec.commandLine().getParseResult().originalArgs().contains("--")) {
            throw Failure.usage("KEY is missing before '" + key + "'")
                    .withNext(Step.run("kv", "incr", "KEY", key));
        }
    }

    private long amount() {
        if (amount != null && byOption != null) {
            throw Failure.usage("the amount is given twice: " + amount + " and --by " + byOption)
                    .withNext("omit one of them");
        }
        return amount != null ? amount : byOption != null ? byOption : 1;
    }

    @Override
    public Integer call() {
        checkKey();
        long by = amount();
        try (ClusterClient client = globals().clients().create()) {
            Request.Builder increment = Request.newBuilder()
                    .setIncrement(
                            Increment.newBuilder().setKey(KvCommand.key(key)).setBy(by));
            Outcome outcome = client.call(increment.build(), ByteString.EMPTY);
            if (outcome.code() == ErrorCode.FAILED) {
                Outcome read = client.get(KvCommand.key(key), false);
                if (read.ok()) {
                    throw KvFailures.ofIncrement(outcome, key, by, read.body());
                }
            }
            Written written = KvCommand.written(globals(), outcome);
            globals()
                    .output()
                    .print(
                            String.valueOf(written.getValue()),
                            json -> json.put("value", written.getValue())
                                    .put("revision", written.getRevision()));
            return 0;
        }
    }
}
