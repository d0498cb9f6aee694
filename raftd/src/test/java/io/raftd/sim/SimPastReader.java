package io.raftd.sim;

import static java.util.Objects.requireNonNull;

import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Item;
import io.raftd.kv.mvcc.KeyCursor;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.read.KeySource;
import io.raftd.read.Reader;
import io.raftd.read.Walk;
import io.raftd.server.store.StoreServices;
import java.util.Iterator;
import java.util.List;

/**
 * A simulated client that lists all keys at an old revision, which may take the history's files.
 */
final class SimPastReader {
    private final Simulator world;
    private final SeededRandom random;
    private final CommittedChanges committed;

    SimPastReader(Simulator world, SeededRandom random, CommittedChanges committed) {
        this.world = world;
        this.random = random;
        this.committed = committed;
    }

    /** Starts a list, and schedules the next one. */
    void step() {
        SimNode node = world.anyNode(random);
        Incarnation process = node.process();
        if (process != null && !node.isPaused()) {
            list(node, process.services());
        }
        if (world.wantsWork()) {
            world.events().after(random.exponential(world.plan().duration() / 30), this::step);
        }
    }

    private void list(SimNode node, StoreServices services) {
        StoreReader store = services.store().reader();
        long revision = random.between(store.oldestViewable(), store.revision());
        List<Item> expected = committed.keysAt(revision);
        if (store.isDiscarded()
                || !store.keepsHistory()
                || !world.judgements().judges(Check.READ_OF_THE_PAST, expected != null)) {
            return;
        }
        Reader reader = services.readers().open(loss -> {});
        Walk<Item> items = KeySource.at(reader, revision, KeyRange.prefix(new byte[0]))
                .keys()
                .map(KeyCursor::item);
        Iterator<Item> rest = requireNonNull(expected).iterator();
        services.scheduler().lane().submit(budget -> {
            while (!reader.isClosed() && !budget.isUsedUp()) {
                boolean done = items.isDone();
                Item item = done ? null : items.next(budget);
                Violation.unless(
                        item == null && !done
                                || CommittedChanges.same(item, rest.hasNext() ? rest.next() : null),
                        "Read: %s does not show the keys as they were at revision %d",
                        node.id(),
                        revision);
                if (done) {
                    reader.close();
                }
            }
            return !reader.isClosed();
        });
    }
}
