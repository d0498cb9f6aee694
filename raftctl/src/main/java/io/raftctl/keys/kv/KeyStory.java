package io.raftctl.keys.kv;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Failure;
import io.raftctl.storage.keys.Store;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ChangePage;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;

import java.util.ArrayList;
import java.util.List;

/**
 * One key with its value, and what has happened to it lately.
 *
 * @param changes such as "8214 put", newest first; empty if the history has none
 */
public record KeyStory(KeyValue item, List<String> changes) {
    /** How far before a key's last write the history is searched. */
    private static final long REVISIONS = 10_000;

    private static final int CHANGES = 8;
    private static final int MAX_PAGES = 20;

    public static KeyStory read(ClusterClient client, ByteString key) {
        TxnResult.OpResult found = Store.of(client)
                .read(Txn.Range.newBuilder().setKeys(KvRequests.key(key)))
                .getResults(0);
        if (found.getItemsCount() == 0) {
            throw new Failure(ErrorCode.NOT_FOUND, "the key no longer exists");
        }
        return new KeyStory(found.getItems(0), changes(client, found.getItems(0)));
    }

    /** Returns none unless the search reaches the last write. */
    private static List<String> changes(ClusterClient client, KeyValue item) {
        List<String> changes = new ArrayList<>();
        long from = Math.max(0, item.getModRevision() - REVISIONS);
        for (int i = 0; i < MAX_PAGES; i++) {
            Request.Builder request = Request.newBuilder();
            request.getHistoryBuilder()
                    .getReadBuilder()
                    .setKeys(KvRequests.key(item.getKey()))
                    .setFrom(from);
            Outcome outcome = Store.of(client).attempt(request);
            if (from > 0
                    && outcome.response().getRejection().getCause() == Rejection.Cause.COMPACTED) {
                from = 0;
                continue;
            }
            if (!outcome.ok()) {
                break;
            }
            ChangePage page = outcome.response().getChanges();
            page.getChangesList()
                    .forEach(change -> changes.add(
                            0,
                            change.getItem().getModRevision()
                                    + (change.getItem().getVersion() == 0 ? " del" : " put")));
            from = page.getThrough() + 1;
            if (from > item.getModRevision()) {
                return changes.stream().limit(CHANGES).toList();
            }
        }
        return List.of();
    }
}
