package io.raftctl.kv;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.wire.Put;
import io.raftd.protocol.wire.Request;
import java.util.concurrent.Callable;

/** Implements {@code raftctl kv put}, which writes one key and prints the store's new revision. */
final class KvPutCommand extends Verb implements Callable<Integer> {
    private final KeyValueArguments arguments = new KeyValueArguments();
    private final LockFence fence = new LockFence();

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Set a key and print the revision",
                "The revision is a counter that grows whenever any key in the store"
                        + " changes. A value from a file or from standard input is stored"
                        + " byte for byte. If it ends with a newline, the newline is stored"
                        + " too.");
        arguments.describe(syntax);
        fence.describe(syntax);
        syntax.examples(
                "raftctl kv put greeting hello",
                "date | raftctl kv put now -",
                "raftctl kv put motd --file /etc/motd",
                "raftctl kv put temperature -- -5");
    }

    @Override
    public Integer call() {
        try (ClusterClient client = globals().client()) {
            Request.Builder put =
                    Request.newBuilder().setPut(Put.newBuilder().setKey(arguments.key()));
            Outcome outcome = fence.write(globals(), client, put, arguments.value(globals()));
            long revision = KvCommand.written(globals(), outcome).getRevision();
            globals()
                    .output()
                    .print(String.valueOf(revision), json -> json.put("revision", revision));
            return 0;
        }
    }
}
