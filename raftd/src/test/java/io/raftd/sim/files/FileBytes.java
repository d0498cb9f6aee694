package io.raftd.sim.files;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** A sequence of bytes that grows with zeros, as a file does. */
final class FileBytes {
    /** Holds only zeros from {@link #size} on. */
    private byte[] array;

    private int size;

    /** Whether others refer to the array, so that it must be copied before a change. */
    private boolean shared = true;

    /** Wraps an array, and never changes it. */
    FileBytes(byte[] array) {
        this.array = array;
        size = array.length;
    }

    int size() {
        return size;
    }

    ByteBuffer view() {
        return ByteBuffer.wrap(array, 0, size);
    }

    byte[] toArray() {
        return Arrays.copyOf(array, size);
    }

    /** Returns an array of exactly these bytes, which backs them until their next change. */
    byte[] share() {
        if (array.length != size) {
            array = toArray();
        }
        shared = true;
        return array;
    }

    void put(int at, byte[] data, int from, int length) {
        growTo(at + length);
        System.arraycopy(data, from, array, at, length);
    }

    void growTo(int end) {
        own(end);
        size = Math.max(size, end);
    }

    void cutTo(int end) {
        if (end < size) {
            own(size);
            Arrays.fill(array, end, size, (byte) 0);
            size = end;
        }
    }

    void resize(int end) {
        cutTo(end);
        growTo(end);
    }

    /** Makes the array private, and at least {@code capacity} bytes long. */
    private void own(int capacity) {
        if (capacity > array.length) {
            array = Arrays.copyOf(array, Math.max(capacity, 2 * array.length));
        } else if (shared) {
            array = array.clone();
        }
        shared = false;
    }
}
