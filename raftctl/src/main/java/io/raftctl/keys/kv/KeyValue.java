package io.raftctl.keys.kv;

import com.google.protobuf.ByteString;

import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.StoredBytes;
import io.raftctl.cli.output.Text;

import org.jspecify.annotations.Nullable;

/**
 * A key with its value and metadata, as {@code kv get} and {@code kv scan} print it.
 *
 * @param version the number of writes since the key was created
 * @param expiring whether the key has a lease, or null if the node does not say
 * @param revision the revision of the whole store at the time of the read
 */
record KeyValue(
        ByteString key,
        ByteString value,
        long createRevision,
        long modRevision,
        long version,
        @Nullable Boolean expiring,
        long revision) {
    static KeyValue of(io.raftd.protocol.wire.KeyValue item, long revision) {
        return new KeyValue(
                item.getKey(),
                item.getValue(),
                item.getCreateRevision(),
                item.getModRevision(),
                item.getVersion(),
                item.getLease() != 0,
                revision);
    }

    /** Also says whether the key expires, so that {@code kv import} cannot make it permanent. */
    static void json(Json json, KeyValue kv) {
        jsonWithoutExpiry(json, kv).put(ImportFile.EXPIRING, kv.expiring);
    }

    static Json jsonWithoutExpiry(Json json, KeyValue kv) {
        return json.bytes("key", kv.key.toByteArray())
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
