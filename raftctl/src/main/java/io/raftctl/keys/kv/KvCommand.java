package io.raftctl.keys.kv;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.TypedKey;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import io.raftctl.cli.output.OutputFormat;
import io.raftd.client.Outcome;
import io.raftd.protocol.wire.Written;
import io.raftd.text.Step;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Implements {@code raftctl kv}, which groups the subcommands that read and write keys. */
public final class KvCommand extends VerbGroup {
    static final int MAX_KEY = 4096;

    public KvCommand() {
        super("""
                Read and write keys
                $ raftctl kv put greeting hello
                $ raftctl kv get greeting
                $ raftctl kv scan user/ --limit 10
                $ raftctl kv incr visits
                $ raftctl kv watch config/
                """);
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        if (name.is("put")) return new KvPutCommand();
        if (name.is("get")) return new KvGetCommand();
        if (name.is("del")) return new KvDelCommand();
        if (name.is("cas")) return new KvCasCommand();
        if (name.is("scan")) return new KvScanCommand();
        if (name.is("du")) return new KvDuCommand();
        if (name.is("incr")) return new KvIncrCommand();
        if (name.is("txn")) return new KvTxnCommand();
        if (name.is("watch")) return new KvWatchCommand();
        if (name.is("history")) return new KvHistoryCommand();
        if (name.is("compact")) return new KvCompactCommand();
        if (name.is("export")) return new KvExportCommand();
        if (name.is("import")) return new KvImportCommand();
        return null;
    }

    /** Encodes a key as UTF-8, and checks that it has 1 to {@value #MAX_KEY} bytes. */
    static ByteString key(String text) {
        ByteString key = ByteString.copyFromUtf8(text);
        if (key.isEmpty() || key.size() > MAX_KEY) {
            throw Failure.usage(
                            key.isEmpty()
                                    ? "the key is empty"
                                    : "the key is too long: " + key.size() + " bytes")
                    .withNext("use a key of 1 to " + MAX_KEY + " bytes");
        }
        return key;
    }

    /**
     * Checks that a revision is at least 1. {@code name} is the option or parameter that gave it.
     */
    static long revision(String name, long revision) {
        if (revision < 1) {
            throw Failure.usage(name + " " + revision + " is less than 1")
                    .withNext("to see the retained revisions: raftctl status");
        }
        return revision;
    }

    /** Rejects {@code -o json} for a verb that prints a stream of objects. */
    static void checkStreamFormat(Globals globals, String verb) {
        if (globals.format() == OutputFormat.JSON) {
            throw Failure.usage(verb + " cannot be used with -o json").withNext("-o jsonl");
        }
    }

    /**
     * Returns the result of a write and records that this command has changed the cluster. Fails if
     * the write failed.
     */
    public static Written written(Globals globals, Outcome outcome) {
        if (!outcome.ok()) {
            throw KvFailures.ofWrite(outcome);
        }
        globals.invocation().changed();
        return outcome.response().getWritten();
    }

    /**
     * Explains that nothing has matched a prefix, if the prefix looks like a pattern. The suggested
     * scan repeats the options.
     */
    static void explainNoMatch(Globals globals, String prefix, List<String> options) {
        int wildcard = prefix.indexOf('*');
        if (wildcard >= 0) {
            globals.hint(Step.note("In a prefix, * is not a wildcard. To list by prefix:")
                    .command(
                            "kv",
                            "scan",
                            options,
                            TypedKey.argument(prefix.substring(0, wildcard))));
        }
    }
}
