package io.raftctl.kv;

import io.raftctl.cli.Failure;
import io.raftctl.cli.ParserSettings;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.wire.Written;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * Implements {@code raftctl kv incr}, which atomically increments an integer value and prints the
 * result.
 */
final class KvIncrCommand extends Verb implements Callable<Integer>, ParserSettings {
    private CommandSpec spec = CommandSpec.create();

    private String key = "";
    private long by = 1;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Adds to the whole number that a key's value is, and prints the sum.",
                "A key that does not exist counts as 0.");
        syntax.parameter("KEY").about("the key").takes(String.class, value -> key = value);
        syntax.optionalParameter("N")
                .about("what to add (default 1)")
                .takes(Long.class, value -> by = value);
        syntax.examples(
                "raftctl kv incr visits", "raftctl kv incr visits 10", "raftctl kv incr stock -3");
    }

    /** Makes the parser treat {@code -3} as a number instead of an unknown option. */
    @Override
    public void adapt(CommandSpec incr) {
        incr.parser().unmatchedOptionsArePositionalParams(true);
        spec = incr;
    }

    /**
     * Rejects a mistyped option. Because of {@link #adapt}, the parser takes such an option for the
     * key. A key that really starts with a dash must come after {@code --}.
     */
    private void checkOptions() {
        CommandLine line = spec.commandLine();
        if (key.startsWith("-") && !line.getParseResult().originalArgs().contains("--")) {
            throw new ParameterException(line, "Unknown option: '" + key + "'");
        }
    }

    @Override
    public Integer call() {
        checkOptions();
        try (ClusterClient client = globals().client()) {
            Written written = Failure.check(client.increment(KvCommand.key(key), by))
                    .response()
                    .getWritten();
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
