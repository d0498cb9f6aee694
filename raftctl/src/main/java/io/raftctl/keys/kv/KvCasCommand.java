package io.raftctl.keys.kv;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Option;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.CompareAndSet;
import io.raftd.protocol.wire.Request;

/**
 * Implements {@code raftctl kv cas} (compare-and-set). It writes a key only if the user's condition
 * holds. The condition is that the key has a given value, has a given revision, or does not exist.
 */
final class KvCasCommand extends Verb {
    /** The options that state the condition for the write. */
    private static final class Expected {
        private final Option<String> value;
        private final Option<Long> revision;
        private final Flag absent;

        Expected(Syntax syntax) {
            value = syntax.text("--expect OLD", "has this value");
            revision = syntax.number("--expect-revision N", "was last written at this revision");
            absent = syntax.flag("--absent", "does not exist");
        }

        CompareAndSet.Builder of(ByteString key) {
            CompareAndSet.Builder cas = CompareAndSet.newBuilder().setKey(key);
            if (value.get() != null) {
                return cas.setValue(ByteString.copyFromUtf8(value.get()));
            }
            return revision.get() == null
                    ? cas.setAbsent(absent.isSet())
                    : cas.setRevision(revision.get());
        }
    }

    private final Expected expected = new Expected(syntax.oneOf("Write the key only if it"));
    private final KeyValueArguments arguments = new KeyValueArguments(syntax);

    KvCasCommand() {
        super(Effect.PUTS_KEY, """
                Set a key if it meets a condition
                Prints the new revision of the store. Pass the condition with --expect,
                --expect-revision or --absent. If the condition is false, nothing is written and the
                exit code is 7.
                $ raftctl kv cas owner --absent alice
                $ raftctl kv cas owner --expect alice bob
                $ raftctl kv cas owner --expect-revision 12 carol
                """);
    }

    @Override
    protected void run() {
        if (expected.revision.get() != null && expected.revision.get() < 1) {
            throw Failure.usage("--expect-revision " + expected.revision.get() + " is less than 1")
                    .withNext("use --absent for a key that must not exist");
        }
        CompareAndSet cas = expected.of(arguments.key()).build();
        Outcome outcome = client().call(
                        Request.newBuilder().setCompareAndSet(cas).build(),
                        arguments.value(globals()));
        if (outcome.code() == ErrorCode.COMPARE_FAILED) {
            throw KvFailures.ofComparison(
                    outcome, cas.getKey().toStringUtf8(), expected.absent.isSet());
        }
        long revision = KvCommand.written(globals(), outcome).getRevision();
        print(String.valueOf(revision), json -> json.put("revision", revision));
    }
}
