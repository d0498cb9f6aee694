package io.raftctl.kv;

import io.raftctl.output.Json;
import io.raftctl.output.Text;
import io.raftd.client.api.KeyItem;

import java.util.Locale;

/**
 * One thing that {@code kv watch} reports: a change of a key, or a marker before or after the list
 * of the keys that currently exist.
 */
record ChangeNotice(Type type, long revision, byte[] key, byte[] value) {
    enum Type {
        PUT,
        DELETE,
        /** All present keys have been reported. */
        SYNCED,
        /** Changes were missed. The present keys follow. */
        RESYNC
    }

    static ChangeNotice of(KeyItem item) {
        return new ChangeNotice(
                item.version() == 0 ? Type.DELETE : Type.PUT,
                item.modRevision(),
                item.key().toByteArray(),
                item.value().toByteArray());
    }

    static ChangeNotice of(KeyValue kv) {
        return new ChangeNotice(
                kv.version() == 0 ? Type.DELETE : Type.PUT,
                kv.modRevision(),
                kv.key().toByteArray(),
                kv.value().toByteArray());
    }

    static ChangeNotice mark(Type type, long revision) {
        return new ChangeNotice(type, revision, new byte[0], new byte[0]);
    }

    String word() {
        return type.name().toLowerCase(Locale.ROOT);
    }

    /** Returns one line. Blanks in the key are escaped, so that a shell can split the line. */
    String line() {
        return revision + " " + word()
                + (key.length == 0 ? "" : " " + Text.printable(key).replace(" ", "\\x20"))
                + (value.length == 0 ? "" : " " + Text.printable(value));
    }

    Json json(Json json) {
        json.put("type", word()).put("revision", revision);
        if (key.length == 0) {
            json.nothing("key").nothing("keyBase64");
        } else {
            json.bytes("key", key);
        }
        return type == Type.PUT
                ? json.bytes("value", value)
                : json.nothing("value").nothing("valueBase64");
    }
}
