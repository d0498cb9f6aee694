package io.raftctl.kv;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.client.ClusterClient;

import java.util.concurrent.Callable;

/** Implements {@code raftctl kv put}, which writes one key and prints the store's new revision. */
final class KvPutCommand extends Verb implements Callable<Integer> {
    private final KeyValueArguments arguments = new KeyValueArguments();

    @Override
    public void describe(Syntax syntax) {
        syntax.about("Sets a key's value, and prints the revision of the store.");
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
            long revision = Failure.check(client.put(arguments.key(), arguments.value(globals())))
                    .response()
                    .getWritten()
                    .getRevision();
            globals()
                    .output()
                    .print(String.valueOf(revision), json -> json.put("revision", revision));
            return 0;
        }
    }
}
