package io.raftctl.kv;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.CompareAndSet;
import io.raftd.protocol.wire.Request;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code raftctl kv cas} (compare-and-set). It writes a key only if the user's condition
 * holds. The condition is that the key has a given value, has a given revision, or does not exist.
 */
final class KvCasCommand extends Verb implements Callable<Integer> {
    /** The options that state the condition for the write. */
    private static final class Expected {
        private @Nullable String value;
        private @Nullable Long revision;
        private boolean absent;

        void describe(Syntax syntax) {
            syntax.option("--expect")
                    .label("OLD")
                    .about("has this value")
                    .takes(String.class, old -> value = old);
            syntax.option("--expect-revision")
                    .label("N")
                    .about("was last written at this revision")
                    .takes(Long.class, n -> revision = n);
            syntax.option("--absent").about("does not exist").flag(on -> absent = on);
        }

        CompareAndSet.Builder of(ByteString key) {
            CompareAndSet.Builder cas = CompareAndSet.newBuilder().setKey(key);
            if (value != null) {
                return cas.setValue(ByteString.copyFromUtf8(value));
            }
            return revision == null ? cas.setAbsent(absent) : cas.setRevision(revision);
        }
    }

    private final Expected expected = new Expected();
    private final KeyValueArguments arguments = new KeyValueArguments();

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Set a key if it meets a condition",
                "Prints the new revision of the store. Give the condition with --expect,"
                        + " --expect-revision or --absent. If the condition is false, nothing is"
                        + " written and the exit code is 7.");
        syntax.oneOf("Write the key only if it%n", expected::describe);
        arguments.describe(syntax);
        globals().fence().describe(syntax);
        syntax.examples(
                "raftctl kv cas owner --absent alice",
                "raftctl kv cas owner --expect alice bob",
                "raftctl kv cas owner --expect-revision 12 carol");
    }

    @Override
    public Integer call() {
        if (expected.revision != null && expected.revision < 1) {
            throw Failure.usage("--expect-revision " + expected.revision + " is less than 1")
                    .withNext("use --absent for a key that must not exist");
        }
        try (ClusterClient client = globals().clients().create()) {
            CompareAndSet cas = expected.of(arguments.key()).build();
            Outcome outcome = client.call(
                    Request.newBuilder().setCompareAndSet(cas).build(), arguments.value(globals()));
            if (outcome.code() == ErrorCode.COMPARE_FAILED) {
                throw KvFailures.ofComparison(
                        outcome, cas.getKey().toStringUtf8(), expected.absent);
            }
            long revision = KvCommand.written(globals(), outcome).getRevision();
            globals()
                    .output()
                    .print(String.valueOf(revision), json -> json.put("revision", revision));
            return 0;
        }
    }
}
