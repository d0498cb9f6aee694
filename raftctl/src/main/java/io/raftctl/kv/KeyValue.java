package io.raftctl.kv;

import com.google.protobuf.ByteString;

import io.raftctl.output.Json;
import io.raftctl.output.StoredBytes;
import io.raftctl.output.Text;

/**
 * A key with its value and metadata, as {@code kv get} and {@code kv scan} print it.
 *
 * @param version the number of writes since the key was created
 * @param revision the revision of the whole store at the time of the read
 */
record KeyValue(
        ByteString key,
        ByteString value,
        long createRevision,
        long modRevision,
        long version,
        long revision) {
    static KeyValue of(io.raftd.protocol.wire.KeyValue item, long revision) {
        return new KeyValue(
                item.getKey(),
                item.getValue(),
                item.getCreateRevision(),
                item.getModRevision(),
                item.getVersion(),
                revision);
    }

    static void json(Json json, KeyValue kv) {
        json.bytes("key", kv.key.toByteArray())
                .bytes("value", kv.storedValue())
                .put("createRevision", kv.createRevision)
                .put("modRevision", kv.modRevision)
                .put("version", kv.version)
                .put("revision", kv.revision);
    }

    String keyText() {
        return Text.printable(key.toByteArray());
    }

    /** Returns the value, truncated to fit a table column. */
    String valueStart() {
        return storedValue().start();
    }

    /** Returns the whole value, as the cell of a table. */
    Object valueCell() {
        return storedValue().cell();
    }

    private StoredBytes storedValue() {
        return new StoredBytes(value.asReadOnlyByteBuffer());
    }
}
