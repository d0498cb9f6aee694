package io.raftd.client.api;

import io.raftd.keys.KeyRange;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.KeySpan;

import org.jspecify.annotations.Nullable;

/** Selects one key, the keys with a prefix, or a range of keys. */
public final class Keys {
    final KeySpan wire;

    private Keys(KeyRange range) {
        wire = Txns.span(range);
    }

    /** Selects one key. */
    public static Keys of(String key) {
        return of(Bytes.of(key));
    }

    /** Selects one key. */
    public static Keys of(Bytes key) {
        return new Keys(KeyRange.of(key.toByteArray()));
    }

    /** Selects the keys with a prefix. The empty prefix selects all keys. */
    public static Keys prefix(String prefix) {
        return prefix(Bytes.of(prefix));
    }

    /** Selects the keys with a prefix. The empty prefix selects all keys. */
    public static Keys prefix(Bytes prefix) {
        return new Keys(KeyRange.prefix(prefix.toByteArray()));
    }

    /**
     * Selects the keys from {@code first} up to but excluding {@code end}. An empty end means no
     * upper limit.
     */
    public static Keys range(Bytes first, Bytes end) {
        return new Keys(new KeyRange(
                first.toByteArray(), end.size() == 0 ? new byte[1] : end.toByteArray()));
    }

    /** Selects those of these keys that come after {@code last}, for reading the next page. */
    public Keys after(Bytes last) {
        return new Keys(Txns.range(wire).after(last.toByteArray()));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Keys keys && wire.equals(keys.wire);
    }

    @Override
    public int hashCode() {
        return wire.hashCode();
    }

    @Override
    public String toString() {
        String first = wire.getKey().toStringUtf8();
        return wire.getEnd().isEmpty()
                ? first
                : "[" + first + ", " + wire.getEnd().toStringUtf8() + ")";
    }
}
