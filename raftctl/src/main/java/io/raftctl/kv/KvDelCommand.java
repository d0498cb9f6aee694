package io.raftctl.kv;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.wire.Delete;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Written;
import java.util.concurrent.Callable;

/** Implements {@code raftctl kv del}, which deletes one key. A missing key is not an error. */
final class KvDelCommand extends Verb implements Callable<Integer> {
    private final LockFence fence = new LockFence();
    private String key = "";

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Delete a key",
                "Prints the new revision of the store, or 'unchanged' if the key does"
                        + " not exist.");
        syntax.parameter("KEY").about("the key").takes(String.class, value -> key = value);
        fence.describe(syntax);
        syntax.examples("raftctl kv del greeting");
    }

    @Override
    public Integer call() {
        try (ClusterClient client = globals().client()) {
            Request.Builder delete =
                    Request.newBuilder().setDelete(Delete.newBuilder().setKey(KvCommand.key(key)));
            Written written = KvCommand.written(
                    globals(), fence.write(globals(), client, delete, ByteString.EMPTY));
            globals()
                    .output()
                    .print(
                            written.getExisted()
                                    ? String.valueOf(written.getRevision())
                                    : "unchanged",
                            json -> json.put("deleted", written.getExisted())
                                    .put("revision", written.getRevision()));
            return 0;
        }
    }
}
