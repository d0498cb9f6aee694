package io.raftd.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.capacity.clients.Pools;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Change;
import io.raftd.protocol.Txns;
import io.raftd.watch.Watch;
import io.raftd.watch.WatchFeed;
import io.raftd.watch.WatchPage;
import io.raftd.watch.Watcher;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A simulated client that follows the changes of some keys. It moves between nodes, and sometimes
 * stops reading.
 */
final class SimWatcher {
    private final Simulator world;
    private final int endpoint;
    private final SeededRandom random;
    private final KeyRange keys;
    private final CommittedChanges committed;
    private final long bytes;
    private @Nullable Subscription current;
    private long next = 1;
    private long changes;
    private long refusals;
    private boolean stopped;

    SimWatcher(
            Simulator world,
            int endpoint,
            SeededRandom random,
            String prefix,
            CommittedChanges committed) {
        this.world = world;
        this.endpoint = endpoint;
        this.random = random;
        this.keys = KeyRange.prefix(prefix.getBytes(UTF_8));
        this.committed = committed;
        bytes = Pools.watchBytes(Txns.span(keys));
    }

    long changes() {
        return changes;
    }

    long refusals() {
        return refusals;
    }

    void stop() {
        stopped = true;
        disconnect();
    }

    boolean isUpToDate() {
        return next > committed.totals().revision();
    }

    /** Acts once, and schedules the next step. */
    void step() {
        if (stopped) {
            return;
        }
        if (current == null
                || current.node.process() != current.process
                || random.withProbability(0.1)) {
            move();
        } else {
            current.poll();
        }
        world.events()
                .after(random.exponential(world.settings().electionTimeout() / 2), this::step);
    }

    private void move() {
        disconnect();
        SimNode node = world.anyNode(random);
        Incarnation process = node.process();
        if (process == null || !process.services().store().reader().keepsHistory()) {
            return;
        }
        if (process.bounds().takeWatch(endpoint, bytes)) {
            current = new Subscription(node, process);
        } else {
            refusals++;
        }
    }

    private void disconnect() {
        if (current != null) {
            current.process.services().watches().close(current.watch);
            current.process.bounds().releaseWatch(endpoint, bytes);
            current = null;
        }
    }

    /**
     * A watch on one process. Like a TCP connection, the watch never skips a message: if a message
     * is lost, the watch breaks.
     */
    private final class Subscription implements Watcher {
        private final SimNode node;
        private final Incarnation process;
        private final WatchFeed feed;
        private final Watch watch;
        private final List<Change> fragments = new ArrayList<>();
        private boolean reading = true;
        private long sent;
        private long received;

        Subscription(SimNode node, Incarnation process) {
            this.node = node;
            this.process = process;
            feed = process.services()
                    .watches()
                    .feed(process.services().scheduler().lane()::submit, () -> reading);
            watch = feed.open(keys, next, true, this);
        }

        /** Asks for a progress report, and stops or resumes reading. */
        void poll() {
            send(List.of(), process.services().watches().through(watch));
            reading = random.withProbability(0.8);
            feed.resume();
        }

        private void send(List<Change> page, long through) {
            send(() -> {
                committed.checkPage(keys, next, through, page);
                changes += page.size();
                next = through + 1;
            });
        }

        private void send(Runnable arrive) {
            long number = sent++;
            world.network().send(node.endpoint(), endpoint, () -> {
                if (current == this && number == received++) {
                    arrive.run();
                } else if (current == this) {
                    disconnect();
                }
            });
        }

        @Override
        public void changes(WatchPage page) {
            page.changes().forEach(change -> process.bounds().served(change.bytes(true)));
            fragments.addAll(page.changes());
            if (!page.isFragment()) {
                send(List.copyOf(fragments), page.through());
                fragments.clear();
            }
        }

        @Override
        public void compacted(long oldest) {
            send(() -> {
                Violation.unless(
                        next < oldest
                                && world.coordination().history().mayStartAt(node.id(), oldest),
                        "Watch: %s skips from revision %d to %d without need",
                        node.id(),
                        next,
                        oldest);
                next = oldest;
                move();
            });
        }
    }
}
