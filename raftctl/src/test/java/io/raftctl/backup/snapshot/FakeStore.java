package io.raftctl.backup.snapshot;

import com.google.protobuf.ByteString;

import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Restore;
import io.raftd.protocol.wire.TxnResult;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Makes a fake cluster accept and record restore requests. The cluster reports 7 keys at revision
 * 40 before the restore.
 */
final class FakeStore {
    /** The requests received, such as {@code begin 3}, {@code batch 0 of 2} or {@code commit}. */
    final List<String> asked = new CopyOnWriteArrayList<>();

    /** The keys received. */
    final List<String> keys = new ArrayList<>();

    /** The values received, concatenated. */
    private final StringBuilder values = new StringBuilder();

    /** The revisions to which the store was to move. */
    final List<Long> advances = new CopyOnWriteArrayList<>();

    private long batches;

    FakeStore(FakeCluster cluster) {
        cluster.on(OpCase.SCAN, this::scan);
        cluster.on(OpCase.RESTORE, this::restore);
        cluster.on(OpCase.LEASE, (node, request, body) -> Answer.of(Response.newBuilder()));
        cluster.on(OpCase.TXN, FakeStore::range);
    }

    String values() {
        return values.toString();
    }

    private static Answer range(FakeNode node, Request request, byte[] body) {
        Response.Builder response = Response.newBuilder();
        TxnResult.OpResult.Builder page = response.getTxnBuilder().addResultsBuilder();
        for (int i = 0; i < 7; i++) {
            page.addItemsBuilder()
                    .setKey(ByteString.copyFromUtf8("present" + i))
                    .setVersion(1);
        }
        return Answer.of(response);
    }

    private Answer scan(FakeNode node, Request request, byte[] body) {
        Response.Builder response = Response.newBuilder();
        response.getPageBuilder().setKeys(7).setRevision(40).setMore(true);
        return Answer.of(response);
    }

    /** Handles one step of a restore. All nodes except the leader, n1, answer NOT_LEADER. */
    synchronized Answer restore(FakeNode node, Request request, byte[] body) {
        if (!node.id().equals("n1")) {
            return Answer.failed(ErrorCode.NOT_LEADER, "n1 leads");
        }
        Restore restore = request.getRestore();
        if (restore.hasAdvance()) {
            advances.add(restore.getAdvance().getRevision());
        }
        asked.add(
                switch (restore.getStepCase()) {
                    case BEGIN -> "begin " + restore.getBegin().getItems();
                    case BATCH ->
                        "batch " + restore.getBatch().getNumber() + " of "
                                + restore.getBatch().getKeysCount();
                    default -> restore.getStepCase().toString().toLowerCase(Locale.ROOT);
                });
        if (restore.hasBatch() && restore.getBatch().getNumber() == batches) {
            batches++;
            restore.getBatch().getKeysList().forEach(key -> keys.add(key.toStringUtf8()));
            values.append(new String(body, StandardCharsets.UTF_8));
        }
        Response.Builder response = Response.newBuilder();
        response.getWrittenBuilder().setRevision(restore.hasCommit() ? 42 : 41);
        return Answer.of(response);
    }
}
