package io.raftd.storage;

import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.Entry;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Random;

/**
 * A state machine for snapshot tests. Its state is a byte array, serialized as a 4-byte length
 * followed by the bytes.
 */
record BlobMachine(byte[] bytes) implements StateMachine, StateMachine.View {
    /** Returns a state of {@code size} pseudo-random bytes. */
    static BlobMachine of(long seed, int size) {
        byte[] bytes = new byte[size];
        new Random(seed).nextBytes(bytes);
        return new BlobMachine(bytes);
    }

    /**
     * Returns a fake state that represents the result of applying the entry. The state is about 300
     * bytes, derived from the entry's CRC.
     */
    static BlobMachine after(Entry entry) {
        return of(entry.crc(), 300 + entry.crc() % 7);
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        DataOutputStream data = new DataOutputStream(out);
        data.writeInt(bytes.length);
        data.write(bytes);
    }

    @Override
    public StateMachine read(InputStream in) throws IOException {
        DataInputStream data = new DataInputStream(in);
        int size = data.readInt();
        byte[] read = in.readNBytes(size);
        if (read.length < size) {
            throw new EOFException("ends after " + read.length + " of " + size + " bytes");
        }
        return new BlobMachine(read);
    }

    @Override
    public View view() {
        return this;
    }

    @Override
    public Result apply(Entry entry) {
        throw new UnsupportedOperationException("this fake supports only snapshots");
    }

    @Override
    public Answer query(Query query) {
        throw new UnsupportedOperationException("this fake supports only snapshots");
    }

    @Override
    public long heapBytes() {
        return 0;
    }

    @Override
    public long growth(byte[] command) {
        return 0;
    }

    @Override
    public long digest() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof BlobMachine b && Arrays.equals(bytes, b.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }
}
