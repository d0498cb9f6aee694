package io.raftctl.keys.kv;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Option;
import io.raftctl.cli.Verb;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.wire.Put;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Txn;

import java.time.Duration;

/** Implements {@code raftctl kv put}, which writes one key and prints the store's new revision. */
final class KvPutCommand extends Verb {
    private final KeyValueArguments arguments = new KeyValueArguments(syntax);
    private final Option<Duration> ttl = syntax.duration("--ttl DURATION", """
            delete the key after this time, unless the key is written again before then
            """);

    KvPutCommand() {
        super(Effect.PUTS_KEY, """
                Set a key and print the revision
                The revision is a counter that grows whenever any key in the store changes. A value
                from a file or from standard input is stored byte for byte. If it ends with a
                newline, the newline is stored too.
                $ raftctl kv put greeting hello
                $ raftctl kv put alive/web1 yes --ttl 30s
                $ date | raftctl kv put now -
                $ raftctl kv put motd --file /etc/motd
                $ raftctl kv put temperature -- -5
                """);
    }

    @Override
    protected void run() {
        long revision = put(client(), arguments.key(), arguments.value(globals()));
        print(String.valueOf(revision), json -> json.put("revision", revision));
    }

    private long put(ClusterClient client, ByteString key, ByteString value) {
        if (ttl.get() == null) {
            Request.Builder put = Request.newBuilder().setPut(Put.newBuilder().setKey(key));
            return KvCommand.written(globals(), client.call(put.build(), value)).getRevision();
        }
        Txn.Builder txn = Txn.newBuilder();
        txn.addThenBuilder()
                .getPutBuilder()
                .setKey(key)
                .setValue(value)
                .setTtlMs(ttl.get().toMillis());
        return new KvRequests(globals(), client).write(txn).getRevision();
    }
}
