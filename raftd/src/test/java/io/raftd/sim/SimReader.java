package io.raftd.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.capacity.work.Job;
import io.raftd.capacity.work.Lane;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Item;
import io.raftd.kv.mvcc.KeyCursor;
import io.raftd.read.KeySource;
import io.raftd.read.Reader;
import io.raftd.read.SortedWalk;
import io.raftd.read.Walk;
import io.raftd.server.store.StoreServices;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A simulated client that lists many keys from any node, over many turns and with pauses. Whatever
 * happens to the store meanwhile, a list must show the one revision at which it began.
 */
final class SimReader {
    private static final int SORTED_KEYS = 1000;

    private final Simulator world;
    private final SeededRandom random;
    private final String prefix;
    private final CommittedChanges committed;
    private @Nullable Listing current;
    private long longest;

    SimReader(Simulator world, SeededRandom random, String prefix, CommittedChanges committed) {
        this.world = world;
        this.random = random;
        this.prefix = prefix;
        this.committed = committed;
    }

    /** Returns the number of keys in the longest list that was read to its end. */
    long longest() {
        return longest;
    }

    /** Acts once, and schedules the next step. */
    void step() {
        if (current != null && current.isOpen()) {
            current.reading = random.withProbability(0.5);
            current.lane.resume();
        } else if (world.wantsWork()) {
            SimNode node = world.anyNode(random);
            Incarnation process = node.process();
            current = process == null
                            || node.isPaused()
                            || process.services().store().reader().isDiscarded()
                    ? null
                    : new Listing(node, process);
        } else {
            return;
        }
        world.events()
                .after(random.exponential(world.settings().electionTimeout() / 4), this::step);
    }

    private final class Listing implements Job {
        private final SimNode node;
        private final Incarnation process;
        private final StoreServices services;
        private final Lane lane;
        private final Reader reader;
        private final long revision;
        private final Iterator<Item> expected;
        private final Walk<Item> items;
        private boolean reading = random.withProbability(0.5);
        private long sortBytes;
        private long read;

        Listing(SimNode node, Incarnation process) {
            this.node = node;
            this.process = process;
            services = process.services();
            lane = services.scheduler().lane(() -> reading);
            reader = services.readers().open(loss -> end());
            revision = reader.revision();
            committed.checkKeys(revision, services.store().totals().keys());
            KeySource source =
                    KeySource.at(reader, revision, KeyRange.prefix(prefix.getBytes(UTF_8)));
            List<Item> all = process.scan(prefix);
            if (random.withProbability(0.5)) {
                expected = all.iterator();
                items = source.keys().map(KeyCursor::item);
                lane.submit(this);
            } else {
                long share = services.sorting().limit() / 2;
                expected = all.stream()
                        .sorted(Comparator.comparingLong(Item::createRevision).reversed())
                        .limit(SORTED_KEYS)
                        .iterator();
                items = newestFirst(source, share);
                services.sorting().await(share, () -> {
                    sortBytes = share;
                    if (reader.isClosed()) {
                        end();
                    } else {
                        lane.submit(this);
                    }
                });
            }
        }

        private static Walk<Item> newestFirst(KeySource source, long maxBytes) {
            return source.lookUp(new SortedWalk(
                                    () -> source.keys()
                                            .map(key -> new SortedWalk.Entry(
                                                    key.createRevision(), new byte[0], key.key())),
                                    true,
                                    SORTED_KEYS,
                                    maxBytes)
                            .map(SortedWalk.Entry::key))
                    .map(KeyCursor::item);
        }

        boolean isOpen() {
            return node.process() == process && !reader.isClosed();
        }

        @Override
        public boolean run(WorkBudget budget) {
            if (reader.isClosed()) {
                return false;
            }
            while (!items.isDone() && !budget.isUsedUp()) {
                Item item = items.next(budget);
                if (item != null) {
                    process.bounds().served(item.bytes());
                    check(item);
                    read++;
                }
            }
            if (!items.isDone()) {
                reading = random.withProbability(0.95);
                return true;
            }
            check(null);
            longest = Math.max(longest, read);
            end();
            return false;
        }

        private void check(@Nullable Item item) {
            Violation.unless(
                    CommittedChanges.same(item, expected.hasNext() ? expected.next() : null),
                    "Read: item %d of a list from %s is not as at revision %d",
                    read,
                    node.id(),
                    revision);
        }

        private void end() {
            long held = sortBytes;
            sortBytes = 0;
            reader.close();
            services.sorting().release(held);
        }
    }
}
