package io.raftctl.lab.bench;

import com.google.protobuf.ByteString;

import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Got;
import io.raftd.protocol.wire.Item;
import io.raftd.protocol.wire.Page;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Scan;
import io.raftd.protocol.wire.Written;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Makes a fake cluster store keys, so that it can answer all requests of a benchmark. */
final class FakeBenchStore {
    private static final int PAGE_KEYS = 16;

    private final NavigableMap<String, Item> items = new TreeMap<>();
    private long revision;

    FakeBenchStore(FakeCluster cluster) {
        cluster.on(
                OpCase.PUT,
                (node, request, body) -> put(request.getPut().getKey().toStringUtf8(), body));
        cluster.on(
                OpCase.GET,
                (node, request, body) -> get(request.getGet().getKey().toStringUtf8()));
        cluster.on(
                OpCase.DELETE,
                (node, request, body) -> delete(request.getDelete().getKey().toStringUtf8()));
        cluster.on(OpCase.SCAN, (node, request, body) -> scan(request.getScan()));
    }

    synchronized List<String> keys() {
        return List.copyOf(items.keySet());
    }

    synchronized Answer put(String key, byte[] value) {
        items.put(
                key,
                Item.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFrom(value))
                        .setModRevision(++revision)
                        .build());
        return Answer.of(
                Response.newBuilder().setWritten(Written.newBuilder().setRevision(revision)));
    }

    synchronized Answer get(String key) {
        Item found = items.get(key);
        return found == null
                ? Answer.failed(ErrorCode.NOT_FOUND, key)
                : new Answer(
                        Response.newBuilder()
                                .setGot(Got.newBuilder().setModRevision(found.getModRevision())),
                        found.getValue().toByteArray());
    }

    synchronized Answer delete(String key) {
        return Answer.of(Response.newBuilder()
                .setWritten(Written.newBuilder().setExisted(items.remove(key) != null)));
    }

    private synchronized Answer scan(Scan scan) {
        List<Item> page = items.tailMap(scan.getAfter().toStringUtf8(), false).values().stream()
                .filter(item -> item.getKey().startsWith(scan.getPrefix()))
                .limit(PAGE_KEYS)
                .toList();
        return Answer.of(Response.newBuilder()
                .setPage(Page.newBuilder().addAllItems(page).setMore(page.size() == PAGE_KEYS)));
    }
}
