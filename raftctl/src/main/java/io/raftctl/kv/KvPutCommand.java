package io.raftctl.kv;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.client.ClusterClient;
import java.util.concurrent.Callable;

/** {@code raftctl kv put}. */
final class KvPutCommand implements Verb, Callable<Integer> {
    private final Globals globals;

    private final KeyValueArguments assignment = new KeyValueArguments();

    KvPutCommand(Globals globals) {
        this.globals = globals;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about("Sets a key's value, and prints the revision of the store.");
        assignment.describe(syntax);
        syntax.examples(
                "raftctl kv put greeting hello",
                "date | raftctl kv put now -",
                "raftctl kv put motd --file /etc/motd",
                "raftctl kv put temperature -- -5");
    }

    @Override
    public Integer call() {
        try (ClusterClient client = globals.client()) {
            long revision = Failure.check(client.put(assignment.key(), assignment.value(globals)))
                    .response()
                    .getWritten()
                    .getRevision();
            globals.output()
                    .print(String.valueOf(revision), json -> json.put("revision", revision));
            return 0;
        }
    }
}
