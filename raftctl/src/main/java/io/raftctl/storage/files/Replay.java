package io.raftctl.storage.files;

import io.raftctl.storage.DamageException;
import io.raftctl.storage.entries.ArchiveSource;
import io.raftctl.storage.entries.NodeLog;
import io.raftd.kv.KeyValueStore;
import io.raftd.kv.command.QueryResult.LeaseInfo;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.node.port.StateMachine;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.storage.snapshot.DamagedSnapshotException;
import io.raftd.storage.snapshot.SnapshotReader;
import io.raftd.storage.snapshot.SnapshotWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds the state of an earlier moment from a snapshot and the entries after it. The store is
 * deterministic, so the result is the very file that a node would have written at that index.
 *
 * <p>It throws {@link MemoryException} before it would exhaust the container or the machine. The
 * state may grow with the entries, so it checks that again for each page.
 */
public final class Replay {
    private static final String ANOTHER_NODE = "save the snapshot from another node";

    private final ArchiveSource source;
    private final UUID cluster;
    private final MemoryLimits space;
    private StateMachine store = new KeyValueStore();

    /** The last entry applied, or null before the first. */
    private @Nullable SnapshotPoint point;

    /** The entries of the last page that are not applied yet. */
    private final Deque<Entry> fetched = new ArrayDeque<>();

    /**
     * Describes a file that {@link #writeTo} has written.
     *
     * @param timeMs the time of the last entry
     */
    public record Written(long index, long timeMs, long bytes, String checksum) {}

    /** Starts from the empty state of a cluster. */
    public Replay(ArchiveSource source, UUID cluster) {
        this(source, cluster, MemoryLimits.LOCAL);
    }

    Replay(ArchiveSource source, UUID cluster, MemoryLimits space) {
        this.space = space;
        this.source = source;
        this.cluster = cluster;
    }

    /** Starts from one of the source's bases instead. {@code progress} gets the bytes read. */
    public void load(SnapshotInfo base, LongConsumer progress) {
        if (base.getIndex() == 0) {
            return;
        }
        space.checkForSnapshot(base.getBytes());
        String name = "the snapshot of " + source.node() + " at index " + base.getIndex();
        try {
            SnapshotReader reader = SnapshotPages.open(source, base, bytes -> {
                space.checkForGrowth();
                progress.accept(bytes);
            });
            store = reader.load(store);
            point = reader.end().point();
            if (!reader.header().cluster().equals(cluster) || point.index() != base.getIndex()) {
                throw new DamageException(
                        name + " has the wrong cluster id or index", List.of(), ANOTHER_NODE);
            }
        } catch (DamagedSnapshotException e) {
            throw new DamageException(
                    name + " is damaged",
                    List.of("offset " + e.offset() + ": " + e.reason()),
                    ANOTHER_NODE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Applies the entries up to {@code lastIndex}. {@code progress} gets the index reached. */
    public void advance(long lastIndex, LongConsumer progress) {
        advance(lastIndex, source, progress);
    }

    /** Takes the entries from another log of the same cluster. */
    public void advance(long lastIndex, NodeLog log, LongConsumer progress) {
        while (index() < lastIndex) {
            if (fetched.isEmpty() || fetched.getFirst().index() != index() + 1) {
                fetched.clear();
                fetched.addAll(nextPage(log));
            }
            while (!fetched.isEmpty() && index() < lastIndex) {
                apply(fetched.removeFirst());
            }
            if (index() < lastIndex) {
                progress.accept(index());
            }
        }
    }

    /** Returns when a lease would end without a renewal, by the leader's clock, or null if none. */
    public @Nullable Long deadlineMs(long lease) {
        LeaseInfo found = reader().currentLeases().get(lease, 0);
        return found == null || point == null
                ? null
                : (Long) (point.wallTimeMs() + found.remainingMs());
    }

    /** Returns the index of the last entry applied. */
    public long index() {
        return point == null ? 0 : point.index();
    }

    public long revision() {
        return reader().revision();
    }

    /** Applies the next page of a log, until the store reaches a revision. */
    public void applyUntil(long revision, NodeLog log) {
        for (Entry entry : nextPage(log)) {
            if (revision() >= revision) {
                return;
            }
            apply(entry);
        }
    }

    StoreReader reader() {
        return (StoreReader) store.query(StoreReader.QUERY);
    }

    List<Entry> nextPage(NodeLog log) {
        space.checkForGrowth();
        return log.entries(index() + 1, NodeLog.PAGE_BYTES);
    }

    void apply(Entry entry) {
        if (entry.previousCrc() != (point == null ? Entry.chainSeed(cluster) : point.chain())) {
            throw new DamageException(
                    "entry " + entry.index() + " in the log of " + source.node()
                            + " does not match the checksum of the preceding entry",
                    List.of(),
                    ANOTHER_NODE);
        }
        try {
            store.apply(entry);
            point = after(entry);
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw new DamageException(
                    "this version of raftctl cannot replay entry " + entry.index(),
                    List.of(String.valueOf(e.getMessage())),
                    "use a version of raftctl that is at least as new as the nodes");
        }
    }

    private SnapshotPoint after(Entry entry) {
        SnapshotPoint before =
                entry.type() == EntryType.CONFIGURATION ? null : Objects.requireNonNull(point);
        return new SnapshotPoint(
                entry.index(),
                entry.term(),
                entry.crc(),
                entry.clusterTimeMs(),
                entry.wallTimeMs(),
                before == null ? entry.index() : before.configurationIndex(),
                before == null
                        ? ConfigurationCodec.decode(entry.payload())
                        : before.configuration());
    }

    /** Writes the state as a snapshot file. At least one entry must have been applied. */
    public Written writeTo(Consumer<byte[]> out) {
        SnapshotPoint end = Objects.requireNonNull(point);
        OutputStream stream = new OutputStream() {
            @Override
            public void write(int b) {
                out.accept(new byte[] {(byte) b});
            }

            @Override
            public void write(byte[] b, int offset, int length) {
                out.accept(Arrays.copyOfRange(b, offset, offset + length));
            }
        };
        try {
            SnapshotWriter writer = new SnapshotWriter(stream, cluster, end);
            store.view().writeTo(writer);
            Snapshot written = writer.end();
            return new Written(end.index(), end.wallTimeMs(), written.bytes(), written.digest());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
