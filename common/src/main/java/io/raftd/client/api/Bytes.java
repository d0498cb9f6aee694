package io.raftd.client.api;

import com.google.protobuf.ByteString;

import org.jspecify.annotations.Nullable;

/**
 * An immutable key or value. Instances are compared byte by byte as unsigned numbers, which is also
 * how the cluster sorts keys.
 */
public final class Bytes implements Comparable<Bytes> {
    /** No bytes. */
    public static final Bytes EMPTY = new Bytes(ByteString.EMPTY);

    final ByteString wire;

    Bytes(ByteString wire) {
        this.wire = wire;
    }

    /** Encodes text as UTF-8. */
    public static Bytes of(String text) {
        return new Bytes(ByteString.copyFromUtf8(text));
    }

    /** Copies an array. */
    public static Bytes of(byte[] bytes) {
        return new Bytes(ByteString.copyFrom(bytes));
    }

    /** Returns the number of bytes. */
    public int size() {
        return wire.size();
    }

    /** Returns a copy of the bytes. */
    public byte[] toByteArray() {
        return wire.toByteArray();
    }

    /** Decodes the bytes as UTF-8. Invalid sequences become U+FFFD. */
    @Override
    public String toString() {
        return wire.toStringUtf8();
    }

    @Override
    public int compareTo(Bytes other) {
        return ByteString.unsignedLexicographicalComparator().compare(wire, other.wire);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Bytes bytes && wire.equals(bytes.wire);
    }

    @Override
    public int hashCode() {
        return wire.hashCode();
    }
}
