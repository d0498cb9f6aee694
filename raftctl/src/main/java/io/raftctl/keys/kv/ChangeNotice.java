package io.raftctl.keys.kv;

import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Text;
import io.raftd.client.api.KeyItem;

import java.util.Locale;

/**
 * One item in the output of {@code kv watch}. A notice is either a change of a key or a marker. A
 * watch can list the keys that currently exist, and the markers come before and after such a list.
 */
record ChangeNotice(Type type, long revision, byte[] key, byte[] value) {
    enum Type {
        PUT,
        DELETE,
        /** The watch has listed all keys that currently exist. */
        SYNCED,
        /** The watch has missed changes. A list of the keys that currently exist comes next. */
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

    /**
     * Formats the notice as one line. Blanks in the key are escaped, so that a shell can split the
     * line.
     */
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
