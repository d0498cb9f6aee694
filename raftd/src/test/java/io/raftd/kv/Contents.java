package io.raftd.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Change;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.Item;
import io.raftd.kv.command.QueryResult.LeaseInfo;
import io.raftd.kv.history.ChangeCursor;
import io.raftd.kv.mvcc.KeyCursor;
import io.raftd.kv.mvcc.KeyView;
import io.raftd.kv.mvcc.LeaseView;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.raft.model.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** All keys of a store at its newest revision, for tests whose stores are small. */
public record Contents(List<Item> items, long revision) {
    public static Contents of(StoreReader store) {
        List<Item> items = new ArrayList<>();
        try (KeyView view = store.keys(0)) {
            for (KeyCursor cursor = view.cursor(KeyRange.prefix(new byte[0])); cursor.advance(); ) {
                items.add(cursor.item());
            }
        }
        return new Contents(items, store.revision());
    }

    /** Returns all leases with their keys. */
    static List<LeaseInfo> leases(StoreReader store, long nowMs) {
        LeaseView view = store.leases();
        List<LeaseInfo> leases = new ArrayList<>();
        for (LeaseInfo lease = view.after(0, nowMs);
                lease != null;
                lease = view.after(lease.id(), nowMs)) {
            List<byte[]> keys = new ArrayList<>();
            for (byte[] key = view.keyAfter(lease.id(), new byte[0]);
                    key != null;
                    key = view.keyAfter(lease.id(), key)) {
                keys.add(key);
            }
            leases.add(new LeaseInfo(lease.id(), lease.ttlMs(), lease.remainingMs(), keys));
        }
        return leases;
    }

    /** Applies an entry, and passes each change that it has made to a listener. */
    public static CommandResult apply(KeyValueStore store, Entry entry, Consumer<Change> listener) {
        long next = store.reader().revision() + 1;
        store.reader().retainFrom(next);
        CommandResult result = store.apply(entry);
        StoreReader after = store.reader();
        long from = Math.max(next, after.oldestRetained());
        if (from <= after.revision()) {
            changes(after, KeyRange.prefix(new byte[0]), from).forEach(listener);
        }
        return result;
    }

    /** Returns the changes in a range of keys, from a revision on that the history has. */
    public static List<Change> changes(StoreReader store, KeyRange keys, long from) {
        List<Change> changes = new ArrayList<>();
        ChangeCursor cursor = store.changes(from == 0 ? store.oldestRetained() : from, 0, keys);
        while (cursor.advance(new WorkBudget(0))) {
            if (cursor.isIn(keys)) {
                changes.add(cursor.change());
            }
        }
        assertThat(cursor.isInterrupted()).isFalse();
        return changes;
    }
}
