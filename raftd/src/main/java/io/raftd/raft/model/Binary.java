package io.raftd.raft.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/**
 * Reads and writes the big-endian fields of log records and their payloads. It works on plain
 * arrays, because the consensus core must not depend on {@code java.nio}.
 */
public final class Binary {
    private Binary() {}

    static int getInt(byte[] b, int at) {
        return b[at] << 24 | (b[at + 1] & 0xff) << 16 | (b[at + 2] & 0xff) << 8 | b[at + 3] & 0xff;
    }

    static long getLong(byte[] b, int at) {
        return (long) getInt(b, at) << 32 | getInt(b, at + 4) & 0xffffffffL;
    }

    public static void putInt(byte[] b, int at, int value) {
        b[at] = (byte) (value >>> 24);
        b[at + 1] = (byte) (value >>> 16);
        b[at + 2] = (byte) (value >>> 8);
        b[at + 3] = (byte) value;
    }

    static void putLong(byte[] b, int at, long value) {
        putInt(b, at, (int) (value >>> 32));
        putInt(b, at + 4, (int) value);
    }

    /** Builds a payload field by field. */
    static final class Writer {
        private byte[] buffer = new byte[256];
        private int length;

        /**
         * Reserves {@code bytes} more bytes and returns their offset. May replace {@link #buffer}.
         */
        private int grow(int bytes) {
            int from = length;
            length += bytes;
            if (length > buffer.length) {
                buffer = Arrays.copyOf(buffer, 2 * length);
            }
            return from;
        }

        /**
         * Writes one byte.
         *
         * @param what the field's name, for the error message
         * @throws IllegalArgumentException if {@code n} exceeds 255
         */
        Writer unsignedByte(int n, String what) {
            if (n > 255) {
                throw new IllegalArgumentException(n + " > 255: " + what);
            }
            int at = grow(1);
            buffer[at] = (byte) n;
            return this;
        }

        Writer flag(boolean value) {
            return unsignedByte(value ? 1 : 0, "flag");
        }

        Writer number(long value) {
            int at = grow(8);
            putLong(buffer, at, value);
            return this;
        }

        /**
         * Writes a one-byte length followed by the text.
         *
         * @throws IllegalArgumentException if the text is not ASCII or exceeds 255 characters
         */
        Writer text(String text) {
            unsignedByte(text.length(), text);
            int at = grow(text.length());
            for (int i = 0; i < text.length(); i++) {
                char c = text.charAt(i);
                if (c >= 128) {
                    throw new IllegalArgumentException("not ASCII: " + text);
                }
                buffer[at + i] = (byte) c;
            }
            return this;
        }

        Writer replica(ReplicaId r) {
            return text(r.node())
                    .number(r.disk().getMostSignificantBits())
                    .number(r.disk().getLeastSignificantBits());
        }

        Writer replicas(List<ReplicaId> replicas, String what) {
            unsignedByte(replicas.size(), what);
            replicas.forEach(this::replica);
            return this;
        }

        byte[] bytes() {
            return Arrays.copyOf(buffer, length);
        }
    }

    /**
     * Reads a payload built by {@link Writer}. On malformed input, every method throws an
     * IllegalArgumentException that gives the byte offset.
     */
    static final class Reader {
        private final byte[] b;
        private final String what;
        private int at;

        /**
         * Creates a reader.
         *
         * @param what the payload's name, for error messages
         */
        Reader(byte[] b, String what) {
            this.b = b;
            this.what = what;
        }

        int unsignedByte() {
            return b[skip(1)] & 0xff;
        }

        boolean flag() {
            int flag = unsignedByte();
            if (flag > 1) {
                throw new IllegalArgumentException(
                        what + " has an invalid flag " + flag + " at byte " + (at - 1));
            }
            return flag == 1;
        }

        long number() {
            return getLong(b, skip(8));
        }

        String text() {
            int length = unsignedByte();
            int from = skip(length);
            char[] text = new char[length];
            for (int i = 0; i < length; i++) {
                if (b[from + i] < 0) {
                    throw new IllegalArgumentException(
                            what + " is not ASCII at byte " + (from + i));
                }
                text[i] = (char) b[from + i];
            }
            return new String(text);
        }

        ReplicaId replica() {
            String node = text();
            long high = number();
            return new ReplicaId(node, new UUID(high, number()));
        }

        List<ReplicaId> replicas() {
            int count = unsignedByte();
            List<ReplicaId> replicas = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                replicas.add(replica());
            }
            return replicas;
        }

        /** Checks that all bytes have been read. */
        void end() {
            if (at != b.length) {
                throw new IllegalArgumentException(
                        what + " has trailing data after byte " + at + " of " + b.length);
            }
        }

        /** Skips {@code n} bytes and returns the offset of the first one. */
        private int skip(int n) {
            if (n > b.length - at) {
                throw new IllegalArgumentException(what + " is truncated at byte " + b.length);
            }
            int from = at;
            at += n;
            return from;
        }
    }
}
