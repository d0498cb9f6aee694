package io.raftd.kv;

import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.SessionStamp;
import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/**
 * Creates consecutive log entries for tests of the store. Each entry gets the current value of
 * {@link #timeMs} as its timestamp.
 */
public final class TestLog {
    long timeMs;
    long term = 1;
    private long index;

    public Entry noop() {
        return entry(EntryType.NOOP, new byte[0]);
    }

    /** Returns the entry that raises the feature level to 2. */
    Entry raise() {
        return raise(MvccCommand.LEVEL);
    }

    Entry raise(int level) {
        return entry(
                EntryType.CONFIGURATION,
                ConfigurationCodec.encode(Configuration.of(List.of()).atLevel(level)));
    }

    Entry command(SessionStamp stamp, Command command) {
        return entry(EntryType.COMMAND, CommandCodec.encode(new Proposal(stamp, command)));
    }

    Entry entry(EntryType type, byte[] payload) {
        byte[] record = ByteBuffer.allocate(Entry.HEADER + payload.length)
                .putInt(0, Entry.HEADER + payload.length)
                .put(13, type.code())
                .putLong(16, ++index)
                .putLong(24, term)
                .putLong(32, timeMs)
                .put(Entry.HEADER, payload)
                .array();
        return Entry.view(record, 0);
    }

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static byte[] snapshot(StateMachine.View view) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        view.writeTo(out);
        return out.toByteArray();
    }

    /** Returns the store that a view's snapshot gives, without files. */
    static KeyValueStore load(StateMachine.View view) throws IOException {
        return readStore(new ByteArrayInputStream(snapshot(view)));
    }

    static UUID session(long n) {
        return new UUID(0x5e55_1000_0000_0000L, n);
    }

    /** Reads a store that has no files and no limits. */
    static KeyValueStore readStore(InputStream in) throws IOException {
        return (KeyValueStore) new KeyValueStore().read(in);
    }
}
