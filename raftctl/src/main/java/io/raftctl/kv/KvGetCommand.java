package io.raftctl.kv;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.output.Output;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Got;

import java.util.concurrent.Callable;

/**
 * Implements {@code raftctl kv get}, which prints the value of one key. The read is linearizable
 * unless {@code --stale} is given.
 */
final class KvGetCommand extends Verb implements Callable<Integer> {
    private String key = "";
    private boolean stale;
    private boolean raw;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Print the value of a key",
                "The read is linearizable: it sees every write that completed before it"
                        + " started. The exit code is 7 if the key does not exist.",
                "The command prints a newline after the value, unless you give --raw. On a"
                        + " terminal, control characters other than line ends and tabs are"
                        + " shown as \\xNN. In output to a pipe or a file, no characters"
                        + " are escaped.");
        syntax.parameter("KEY").about("the key").takes(String.class, value -> key = value);
        syntax.option("--stale")
                .about("read from any node; the result may be stale")
                .flag(on -> stale = on);
        syntax.option("--raw")
                .about("add no newline, and escape no characters even on a terminal")
                .flag(on -> raw = on);
        syntax.examples(
                "raftctl kv get greeting",
                "raftctl kv get photo --raw > photo.jpg",
                "raftctl kv get greeting --stale -o json");
    }

    @Override
    public Integer call() {
        Output output = globals().output();
        if (raw && output.format().isJson()) {
            throw Failure.usage("--raw cannot be used with JSON output")
                    .withNext("omit --raw; valueBase64 has the exact bytes");
        }
        try (ClusterClient client = globals().client()) {
            Outcome outcome = client.get(KvCommand.key(key), stale);
            if (outcome.code() == ErrorCode.NOT_FOUND) {
                throw KvFailures.missing(key);
            }
            if (!outcome.ok()) {
                throw KvFailures.ofRead(outcome, stale);
            }
            Got got = outcome.response().getGot();
            if (output.format().isJson()) {
                KeyValue kv = new KeyValue(
                        KvCommand.key(key),
                        outcome.body(),
                        got.getCreateRevision(),
                        got.getModRevision(),
                        got.getVersion(),
                        got.getRevision());
                output.print("", json -> KeyValue.json(json, kv));
            } else {
                byte[] value = outcome.body().toByteArray();
                if (raw || !globals().console().isTerminal("STDOUT")) {
                    output.write(value);
                } else {
                    output.write(TerminalValue.of(value));
                }
                output.write(raw ? "" : "\n");
                output.flush();
            }
            return 0;
        }
    }
}
