package io.raftctl.storage.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.SessionStamp;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.ElectionResult;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Event.LeaderContact;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Write;
import io.raftd.storage.DataDirectories;
import io.raftd.storage.DataDirectory;
import io.raftd.storage.file.DiskFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** A log for tests. It starts with five entries: a configuration, a no-op and three commands. */
public final class SampleLog {
    public static final UUID CLUSTER = new UUID(7, 7);

    private static final byte NOOP = 1;
    private static final byte CONFIGURATION = 2;
    private static final byte COMMAND = 3;

    /** The wall time of the entries after the first, until time {@link #passes}. */
    public static final long START_MS = 1_700_000_000_456L;

    private final List<Entry> entries = new ArrayList<>();
    private long term = 1;
    private long clusterTimeMs = 5;
    private long wallTimeMs = START_MS;

    /** Creates the log of a cluster whose only voter is n1, with the given disk id. */
    public SampleLog(UUID disk) {
        this(Configuration.of(List.of(new Member(new ReplicaId("n1", disk), "127.0.0.1:7001"))));
    }

    /** Creates a log that starts with the given configuration. */
    public SampleLog(Configuration configuration) {
        entries.add(Entry.genesis(CLUSTER, configuration, 1_700_000_000_123L));
        add(NOOP, new byte[0]);
        command(new Command.Put(bytes("a"), bytes("value")));
        command(new Command.CompareAndSet(bytes("b\n"), new Command.Expect.Absent(), bytes("x")));
        command(new Command.Increment(bytes("c"), -3));
    }

    /**
     * Appends {@code Put} commands until the log reaches {@code index}. Each value is
     * {@code valueBytes} long.
     */
    public SampleLog fill(long index, int valueBytes) {
        while (entries.size() < index) {
            command(new Command.Put(bytes("key-" + entries.size()), new byte[valueBytes]));
        }
        return this;
    }

    public SampleLog put(String key, String value) {
        command(new Command.Put(bytes(key), bytes(value)));
        return this;
    }

    /** Appends a number of writes, each a minute after the entry before it. */
    public SampleLog minutes(int count) {
        for (int i = 0; i < count; i++) {
            passes(60_000).fill(lastIndex() + 1, 1);
        }
        return this;
    }

    public SampleLog passes(long ms) {
        clusterTimeMs += ms;
        wallTimeMs += ms;
        return this;
    }

    /** Sets the leader's clock forward, or back if {@code ms} is negative. */
    public SampleLog clockStep(long ms) {
        wallTimeMs += ms;
        return this;
    }

    public SampleLog nextTerm() {
        term++;
        return this;
    }

    public long lastIndex() {
        return entries.size();
    }

    /** Returns what the leader's clock shows now. */
    public long nowMs() {
        return wallTimeMs;
    }

    /** Appends a new leader's no-op entry with the given encoded election result. */
    public SampleLog elected(byte[] result) {
        add(NOOP, result);
        return this;
    }

    /** Begins the next term with this leader. */
    public SampleLog elected(ReplicaId leader) {
        return nextTerm()
                .elected(new ElectionResult(
                                leader,
                                List.of(leader),
                                List.of(),
                                new LeaderContact(null, 0, false),
                                false,
                                1)
                        .encode());
    }

    public SampleLog configured(Configuration next) {
        add(CONFIGURATION, ConfigurationCodec.encode(next));
        return this;
    }

    public List<Entry> entries() {
        return entries;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    /** Appends a put of another session than the usual one. */
    public SampleLog putIn(UUID session) {
        command(session, new Command.Put(bytes("key"), bytes("value")));
        return this;
    }

    public void command(Command command) {
        command(new UUID(1, 2), command);
    }

    private void command(UUID session, Command command) {
        SessionStamp stamp = new SessionStamp(session, entries.size(), 1, 0);
        add(COMMAND, CommandCodec.encode(new Proposal(stamp, command)));
    }

    private void add(byte type, byte[] payload) {
        Entry last = entries.getLast();
        ByteBuffer record = ByteBuffer.allocate(Entry.HEADER + payload.length)
                .putInt(Entry.HEADER + payload.length)
                .putInt(0)
                .putInt(last.crc())
                .put((byte) 1)
                .put(type)
                .putShort((short) 0)
                .putLong(last.index() + 1)
                .putLong(term)
                .putLong(clusterTimeMs)
                .putLong(wallTimeMs)
                .put(payload);
        CRC32C crc = new CRC32C();
        crc.update(record.array(), 0, 4);
        crc.update(record.array(), 8, record.capacity() - 8);
        record.putInt(4, (int) crc.getValue());
        entries.add(Entry.view(record.array(), 0));
    }

    /**
     * Returns the entries from index {@code from} onwards, in the encoding in which a node sends
     * them.
     */
    public byte[] records(long from) {
        return records(from, Integer.MAX_VALUE);
    }

    /** Stops with the entry that reaches {@code maxBytes}. */
    public byte[] records(long from, int maxBytes) {
        ByteArrayOutputStream records = new ByteArrayOutputStream();
        for (int i = (int) from - 1; i < entries.size() && records.size() < maxBytes; i++) {
            Entry e = entries.get(i);
            records.write(e.buffer(), e.offset(), e.length());
        }
        return records.toByteArray();
    }

    /** Creates the data directory of n1, the only voter. Its log holds the five initial entries. */
    public static Path stoppedNode(Path directory) throws IOException {
        return stopped(directory, new SampleLog(new UUID(3, 3)).entries);
    }

    /** Works like {@link #stoppedNode}, but the cluster has three voters. */
    public static Path stoppedMember(Path directory) throws IOException {
        List<Member> voters = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            ReplicaId replica = new ReplicaId("n" + i, new UUID(i == 1 ? 3 : i + 3, 3));
            voters.add(new Member(replica, "127.0.0.1:700" + i));
        }
        return stopped(directory, new SampleLog(Configuration.of(voters)).entries);
    }

    public static Path stopped(Path directory, List<Entry> entries) throws IOException {
        try (DataDirectory storage = open(directory)) {
            storage.form(CLUSTER, entries.get(0));
            persist(storage, new HardState(entries.getLast().term(), null), List.of());
            persist(storage, null, entries.subList(1, 3));
            persist(storage, null, entries.subList(3, entries.size()));
        }
        return directory;
    }

    private static void persist(
            DataDirectory storage, @Nullable HardState hardState, List<Entry> entries) {
        storage.persist(List.of(new Write(1, hardState, null, entries)));
    }

    /** Opens the data directory of n1 in the same way as the daemon. */
    public static DataDirectory open(Path directory) throws IOException {
        UUID[] next = {new UUID(3, 2)};
        return DataDirectories.open(
                        DiskFiles.open(directory, nanos -> {}),
                        "n1",
                        DataDirectory.Options.DEFAULT,
                        () -> next[0] = new UUID(3, next[0].getLeastSignificantBits() + 1))
                .storage();
    }
}
