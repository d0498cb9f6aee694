package io.raftd.kv;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Change;
import io.raftd.kv.command.CommandResult;
import io.raftd.kv.command.Item;
import io.raftd.kv.history.ChangeCursor;
import io.raftd.kv.history.HistorySpace;
import io.raftd.kv.mvcc.KeyCount;
import io.raftd.kv.mvcc.KeyCursor;
import io.raftd.kv.mvcc.KeyView;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.node.port.StateMachine;
import io.raftd.node.port.Worker;
import io.raftd.raft.model.Entry;
import io.raftd.sim.files.CrashableFiles;
import io.raftd.storage.history.HistoryDirectory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A store whose history is in files that can crash. Its jobs run only when it has to wait for one.
 */
final class FiledStore {
    static final int BUFFER = 32 << 10;
    static final int FILE = 16 << 10;
    static final KeyRange ALL = KeyRange.prefix(new byte[0]);

    final CrashableFiles disk;
    final HistoryDirectory directory;
    final List<String> warnings = new ArrayList<>();
    final ArrayDeque<Runnable> jobs = new ArrayDeque<>();
    KeyValueStore store;

    FiledStore(CrashableFiles disk) {
        this(disk, StoreHeap.UNLIMITED);
    }

    FiledStore(CrashableFiles disk, StoreHeap heap) {
        this.disk = disk;
        directory = new HistoryDirectory(disk, FILE);
        HistorySpace space = new HistorySpace(directory, BUFFER, warnings::add);
        store = attached(new KeyValueStore(space, heap));
    }

    private KeyValueStore attached(StateMachine machine) {
        Worker later = new Worker(jobs::add, jobs::add);
        machine.runOn(later, later);
        return (KeyValueStore) machine;
    }

    FiledStore load(byte[] snapshot) throws IOException {
        store = attached(store.read(new ByteArrayInputStream(snapshot)));
        return this;
    }

    /** Repeats a step until it has a result. */
    <T> T await(Function<WorkBudget, @Nullable T> step) {
        while (true) {
            WorkBudget budget = new WorkBudget(50 * WorkBudget.KEY);
            T result = step.apply(budget);
            if (result != null) {
                return result;
            }
            if (budget.isWaiting()) {
                jobs.remove().run();
            }
        }
    }

    void finishJobs() {
        while (!jobs.isEmpty()) {
            jobs.remove().run();
        }
    }

    CommandResult apply(Entry entry) {
        return await(budget -> store.apply(entry, budget));
    }

    byte[] snapshot() throws IOException {
        StateMachine.View view = store.view();
        while (!view.isReady()) {
            jobs.remove().run();
        }
        try {
            return TestLog.snapshot(view);
        } finally {
            view.close();
        }
    }

    /** Returns the changes from a revision on, or from as far back as they can be read. */
    List<Change> changes(long from) {
        List<Change> changes = new ArrayList<>();
        long[] next = {from, 0};
        return await(budget -> {
            StoreReader reader = store.reader();
            changes.removeIf(change -> change.revision() < reader.oldestRetained());
            ChangeCursor cursor = next[0] < reader.oldestRetained()
                    ? reader.changes(reader.oldestRetained(), 0, ALL)
                    : reader.changes(next[0], next[1], ALL);
            while (cursor.advance(budget)) {
                changes.add(cursor.change());
                next[0] = cursor.revision() + (cursor.endsRevision() ? 1 : 0);
                next[1] = cursor.endsRevision() ? 0 : cursor.index() + 1;
            }
            return cursor.isInterrupted() ? null : changes;
        });
    }

    /** Returns the keys of a view, or nothing if the view is lost meanwhile. */
    Optional<List<Item>> items(KeyView view) {
        List<Item> items = new ArrayList<>();
        for (KeyCursor cursor = view.cursor(ALL); cursor.advance(); ) {
            await(budget -> cursor.resolve(budget) || view.isLost() ? cursor : null);
            if (view.isLost()) {
                return Optional.empty();
            }
            if (cursor.exists()) {
                items.add(cursor.item());
            }
        }
        return Optional.of(items);
    }

    long count(KeyView view, KeyRange range) {
        KeyCount count = view.count(range);
        return await(budget -> count.advance(budget) && !view.isLost() ? null : count)
                .value();
    }

    List<String> files() {
        return disk.list("history").stream()
                .filter(name -> name.endsWith(".history"))
                .map(name -> "history/" + name)
                .toList();
    }
}
