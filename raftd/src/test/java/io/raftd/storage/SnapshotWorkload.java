package io.raftd.storage;

import static io.raftd.storage.SnapshotFixture.NOTHING;
import static io.raftd.storage.TestRecords.CLUSTER;
import static io.raftd.storage.TestRecords.GENESIS;
import static io.raftd.storage.TestRecords.N1;
import static io.raftd.storage.TestRecords.entries;
import static io.raftd.storage.TestRecords.last;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.raft.model.Entry;
import io.raftd.raft.model.HardState;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.Write;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.DataDirectory.Opened;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Drives the storage, and tracks which writes are acknowledged and which are pending. It takes
 * snapshots, installs snapshots from a peer, and compacts the log. It also resets the log, which
 * means replacing it with an empty log that follows a snapshot.
 */
final class SnapshotWorkload {
    final CrashableFiles files;
    final List<String> notes = new ArrayList<>();
    boolean formed;
    HardState hardState = HardState.NONE;
    HardState nextHardState = HardState.NONE;

    /** The entry that precedes {@link #log}. */
    Entry previous = GENESIS;

    List<Entry> log = List.of();

    /** The entries being written. They replace all stored entries at or after their first index. */
    List<Entry> next = List.of();

    /** The highest index at which the log may start. */
    long compactedTo = 1;

    /**
     * The last entry of the newest complete snapshot. For a snapshot that is still being written or
     * installed, the last entry is in {@link #pending}.
     */
    @Nullable
    Entry newest;

    @Nullable
    Entry pending;

    /** The last entry of the snapshot to which the log is being reset. Null outside a reset. */
    @Nullable
    Entry resettingTo;

    boolean retiring;
    DataDirectory.Options options = TestDirectory.SMALL;

    /** The last entry written for each index. */
    final Map<Long, Entry> written = new HashMap<>(Map.of(1L, GENESIS));

    private @Nullable DataDirectory open;

    SnapshotWorkload(CrashableFiles files) {
        this.files = files;
    }

    void run() throws IOException {
        form();
        append(1, 2, 30_000);
        append(1, 3, 20_000);
        write(4);
        append(1, 3, 20_000);
        storage().idle();
        write(7);
        compact(8);
        retain();
        List<Entry> theirs = entries(last(log), 2, 40, 90);
        stage(theirs.get(5), 0, 300);
        restart();
        stage(theirs.get(19), 0, 100);
        install(theirs.get(19));
        reset(theirs.get(19), entries(last(log), 1, 2, 50), theirs.subList(20, 22));
        append(theirs.subList(22, 40));
        append(2, 4, 20_000);
        write(45);
        retain(theirs.get(19));
        compact(46);
        storage().idle();
        append(2, 5, 25_000);
        conflict(52, List.of());
        append(5, 6, 30_000);
        write(60);
        retain();
        compact(61);
        conflict(63, entries(last(log), 5, 1, 10));
        restart();
        append(7, 2, 100);
        retiring = true;
        storage().retire();
    }

    /**
     * Makes the log differ from a peer's log from {@code index} on. Then installs the peer's
     * snapshot and appends the peer's later entries.
     */
    private void conflict(long index, List<Entry> obsolete) throws IOException {
        long term = last(log).term() + 1;
        List<Entry> theirs = entries(at(index - 1), term + 1, 6, 150);
        append(entries(at(index - 1), term, 9, 12_000));
        Entry lastIncluded = theirs.get(3);
        install(lastIncluded);
        reset(lastIncluded, obsolete, obsolete.isEmpty() ? List.of() : theirs.subList(4, 6));
        if (obsolete.isEmpty()) {
            append(theirs.subList(4, 6));
        }
        retain();
    }

    DataDirectory storage() {
        DataDirectory directory = open;
        if (directory == null) {
            Opened opened =
                    DataDirectories.open(files, "n1", options, TestRecords.ids(files.operations()));
            notes.addAll(opened.notes());
            directory = opened.storage();
            open = directory;
        }
        return directory;
    }

    private void restart() {
        storage().close();
        open = null;
        storage();
    }

    private void form() {
        storage().form(CLUSTER, GENESIS);
        formed = true;
        log = List.of(GENESIS);
    }

    private List<Write> raise(long term) {
        if (term > hardState.term()) {
            nextHardState = new HardState(term, N1);
        }
        return List.of(new Write(1, nextHardState, null, List.of()));
    }

    /** Writes the entries. They replace all stored entries at or after their first index. */
    private void append(List<Entry> entries) {
        List<Write> writes = new ArrayList<>(raise(last(entries).term()));
        writes.add(new Write(2, null, null, entries));
        next = entries;
        entries.forEach(entry -> written.put(entry.index(), entry));
        storage().persist(writes);
        hardState = nextHardState;
        List<Entry> whole = new ArrayList<>(log);
        whole.removeIf(e -> e.index() >= entries.get(0).index());
        whole.addAll(entries);
        log = whole;
        next = List.of();
    }

    private void append(long term, int count, int bytes) {
        append(entries(last(log), term, count, bytes));
    }

    private void write(long index) throws IOException {
        Entry entry = at(index);
        pending = entry;
        storage().snapshots().write(PeerSnapshot.point(entry), BlobMachine.after(entry));
        newest = entry;
        pending = null;
    }

    private Entry at(long index) {
        return log.get((int) (index - log.get(0).index()));
    }

    private void stage(Entry lastIncluded, int from, int to) throws IOException {
        PeerSnapshot taken = PeerSnapshot.after(lastIncluded);
        int end = Math.min(to, taken.bytes().length);
        storage()
                .snapshots()
                .stage(taken.snapshot(), from, Arrays.copyOfRange(taken.bytes(), from, end));
    }

    private void install(Entry lastIncluded) throws IOException {
        stage(lastIncluded, 0, 200);
        stage(lastIncluded, 200, 1 << 20);
        pending = lastIncluded;
        Snapshot snapshot = PeerSnapshot.after(lastIncluded).snapshot();
        assertThat(storage().snapshots().install(snapshot, NOTHING, false)).isTrue();
        assertThat(storage().snapshots().load(snapshot, NOTHING))
                .isEqualTo(BlobMachine.after(lastIncluded));
        newest = lastIncluded;
        pending = null;
    }

    /** In one batch, writes {@code obsolete}, resets the log, and appends {@code entries}. */
    private void reset(Entry lastIncluded, List<Entry> obsolete, List<Entry> entries) {
        List<Write> writes = new ArrayList<>(raise(lastIncluded.term()));
        Snapshot snapshot = PeerSnapshot.after(lastIncluded).snapshot();
        if (!obsolete.isEmpty()) {
            writes.add(new Write(2, null, null, obsolete));
        }
        writes.add(new Write(3, null, snapshot, entries));
        resettingTo = lastIncluded;
        entries.forEach(entry -> written.put(entry.index(), entry));
        next = entries;
        storage().persist(writes);
        hardState = nextHardState;
        previous = lastIncluded;
        log = entries;
        next = List.of();
        compactedTo = lastIncluded.index() + 1;
        resettingTo = null;
    }

    private void compact(long first) {
        compactedTo = first;
        storage().compact(first);
    }

    private void retain(@Nullable Entry... some) throws IOException {
        List<Snapshot> snapshots = new ArrayList<>();
        for (Entry e : some) {
            snapshots.add(PeerSnapshot.after(e).snapshot());
        }
        storage().snapshots().retain(snapshots);
    }
}
