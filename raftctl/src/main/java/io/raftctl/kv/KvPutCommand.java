package io.raftctl.kv;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;

import java.util.concurrent.Callable;

/** Implements {@code raftctl kv put}, which writes one key and prints the store's new revision. */
final class KvPutCommand extends Verb implements Callable<Integer> {
    private final KeyValueArguments arguments = new KeyValueArguments();

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Set a key and print the revision",
                "The revision is a counter that grows whenever any key in the store"
                        + " changes. A value from a file or from standard input is stored"
                        + " byte for byte. If it ends with a newline, the newline is stored"
                        + " too.");
        arguments.describe(syntax);
        syntax.examples(
                "raftctl kv put greeting hello",
                "date | raftctl kv put now -",
                "raftctl kv put motd --file /etc/motd",
                "raftctl kv put temperature -- -5");
    }

    @Override
    public Integer call() {
        try (ClusterClient client = globals().client()) {
            Outcome outcome = client.put(arguments.key(), arguments.value(globals()));
            long revision = KvCommand.written(globals(), outcome).getRevision();
            globals()
                    .output()
                    .print(String.valueOf(revision), json -> json.put("revision", revision));
            return 0;
        }
    }
}
