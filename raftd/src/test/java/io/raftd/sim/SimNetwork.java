package io.raftd.sim;

import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendReply;
import io.raftd.raft.model.Message.ReadIndexReply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The simulated network. Nodes and clients are numbered endpoints. Each pair of endpoints has one
 * link in each direction. A link delays messages, and can drop, duplicate or reorder them. By
 * default a link delivers in order, like a TCP connection.
 */
public final class SimNetwork {
    /** The mean delay of a late duplicate. The delay is long enough for the term to change. */
    private static final long REPLAY = 3 * SimPlan.SECOND;

    /**
     * The maximum number of messages queued on a blocked or slow link. Further messages are
     * dropped.
     */
    private static final int MAX_CLOGGED = 500;

    /**
     * While a long message is arriving, the receiver is notified at this interval, in nanoseconds.
     */
    private static final long PROGRESS = 10 * SimPlan.MILLISECOND;

    /** One in this many messages is saved for replay. */
    private static final int REPLAY_SAMPLING = 16;

    /** Selects traffic to drop. {@code message} is null for anything but a Raft message. */
    public interface Obstacle {
        boolean stops(int from, int to, @Nullable Message message);
    }

    /**
     * A Raft message in transit. {@code part} runs when some of its bytes arrive, and
     * {@code arrive} runs when the message is complete.
     */
    record Transmission(Message message, int bytes, Runnable part, Runnable arrive) {}

    private record ActiveObstacle(Obstacle obstacle, Runnable stopped) {}

    /** One direction between two endpoints. */
    private static final class Link {
        private double loss;
        private double repeat;
        private double reorder;
        private long delay = 200_000;
        private long lastArrival;
        private long sent;
        private int inFlight;
        private int connection;
        private @Nullable Clog clog;
        private @Nullable Bandwidth bandwidth;
        /** The time at which a slow link finishes sending its queue. */
        private long busyUntil;
    }

    private record Bandwidth(int bytesPerSecond, Runnable slowed) {}

    private record Clog(List<Runnable> waiting, Runnable held) {}

    /** A pending delivery, which is lost if its connection is reset. */
    private record Delivery(Link link, int connection, Runnable arrive) implements Runnable {
        @Override
        public void run() {
            link.inFlight--;
            if (connection == link.connection) {
                arrive.run();
            }
        }
    }

    private final EventQueue events;
    private final SeededRandom random;
    private final Link[][] links;
    private final List<ActiveObstacle> obstacles = new ArrayList<>();
    private final @Nullable Runnable[] past = new @Nullable Runnable[64];
    private final @Nullable Runnable[] confirmations = new @Nullable Runnable[256];
    private int confirmed;
    private Predicate<Message> dropped = m -> false;
    private long sent;
    private long repetitions;

    SimNetwork(EventQueue events, SeededRandom random, int endpoints) {
        this.events = events;
        this.random = random;
        links = new Link[endpoints][endpoints];
        for (Link[] row : links) {
            for (int to = 0; to < endpoints; to++) {
                row[to] = new Link();
            }
        }
    }

    /**
     * Runs {@code arrive} after the link's delay. On a faulty link, {@code arrive} may run twice or
     * not at all.
     */
    void send(int from, int to, Runnable arrive) {
        carry(from, to, null, arrive);
    }

    /** Sends a Raft message, unless the filter set by {@link #drop} matches it. */
    void send(int from, int to, Transmission transmission) {
        if (dropped.test(transmission.message)) {
            return;
        }
        if (sent % REPLAY_SAMPLING == 0) {
            past[(int) Long.remainderUnsigned(SeededRandom.mix(sent), past.length)] =
                    transmission.arrive;
        }
        if (transmission.message instanceof AppendReply
                || transmission.message instanceof ReadIndexReply) {
            confirmations[confirmed++ % confirmations.length] = transmission.arrive;
        }
        Link link = links[from][to];
        if (link.bandwidth == null) {
            carry(from, to, transmission.message, transmission.arrive);
        } else if (link.inFlight < MAX_CLOGGED) {
            transmit(from, to, transmission, link.bandwidth);
        }
    }

    /** Queues a message on a slow link. The receiver sees progress while the message arrives. */
    private void transmit(int from, int to, Transmission transmission, Bandwidth bandwidth) {
        Link link = links[from][to];
        long begin = Math.max(events.now(), link.busyUntil);
        long end = begin + transmission.bytes * SimPlan.SECOND / bandwidth.bytesPerSecond;
        link.busyUntil = end;
        for (long at = begin + PROGRESS; at < end; at += PROGRESS) {
            pass(link, at, () -> {
                if (!isStopped(from, to, transmission.message)) {
                    bandwidth.slowed.run();
                    transmission.part.run();
                }
            });
        }
        pass(link, end, () -> carry(from, to, transmission.message, transmission.arrive));
    }

    private void pass(Link link, long at, Runnable event) {
        link.inFlight++;
        events.at(at, new Delivery(link, link.connection, event));
    }

    private void carry(int from, int to, @Nullable Message message, Runnable arrive) {
        Link link = links[from][to];
        sent++;
        link.sent++;
        if (isStopped(from, to, message) || link.loss > 0 && random.withProbability(link.loss)) {
            return;
        }
        if (link.clog != null) {
            if (link.clog.waiting.size() < MAX_CLOGGED) {
                link.clog.waiting.add(arrive);
                link.clog.held.run();
            }
            return;
        }
        deliver(link, arrive);
        if (link.repeat > 0 && random.withProbability(link.repeat)) {
            long later = random.withProbability(0.5) ? delay(link) : REPLAY;
            repeat(random.exponential(later), arrive);
        }
    }

    private void repeat(long later, Runnable arrive) {
        long repetition = repetitions;
        events.after(later, () -> {
            if (repetition == repetitions) {
                arrive.run();
            }
        });
    }

    /** Cancels all duplicates that have not been delivered yet. */
    void forgetRepeated() {
        repetitions++;
    }

    private void deliver(Link link, Runnable arrive) {
        long arrival = events.now() + delay(link);
        if (link.reorder == 0 || !random.withProbability(link.reorder)) {
            arrival = Math.max(arrival, link.lastArrival);
            link.lastArrival = arrival;
        }
        pass(link, arrival, arrive);
    }

    boolean isCut(int from, int to) {
        return isStopped(from, to, null);
    }

    private boolean isStopped(int from, int to, @Nullable Message message) {
        boolean stopped = false;
        for (int i = 0; i < obstacles.size(); i++) {
            ActiveObstacle r = obstacles.get(i);
            if (r.obstacle.stops(from, to, message)) {
                r.stopped.run();
                stopped = true;
            }
        }
        return stopped;
    }

    private long delay(Link link) {
        return link.delay / 2 + random.exponential(link.delay / 2);
    }

    /**
     * Drops the traffic that {@code obstacle} matches, and runs {@code stopped} for each dropped
     * message. To remove the obstacle, run the returned action or call {@link #heal}.
     */
    public Runnable addObstacle(Obstacle obstacle, Runnable stopped) {
        ActiveObstacle raised = new ActiveObstacle(obstacle, stopped);
        obstacles.add(raised);
        return () -> obstacles.remove(raised);
    }

    /**
     * Holds back a link's messages, and runs {@code held} for each. Returns an action that delivers
     * the held messages in one burst.
     */
    Runnable clog(int from, int to, Runnable held) {
        Link link = links[from][to];
        if (link.clog != null) {
            return () -> {};
        }
        Clog clog = new Clog(new ArrayList<>(), held);
        link.clog = clog;
        return () -> {
            link.clog = null;
            clog.waiting.forEach(arrive -> deliver(link, arrive));
        };
    }

    /**
     * Limits a link's bandwidth, and runs {@code slowed} whenever a message is noticeably delayed.
     * The returned action lifts the limit and resets the connection.
     */
    public Runnable narrow(int from, int to, int bytesPerSecond, Runnable slowed) {
        Link link = links[from][to];
        link.bandwidth = new Bandwidth(bytesPerSecond, slowed);
        return () -> {
            link.bandwidth = null;
            link.busyUntil = 0;
            link.connection++;
        };
    }

    /** Drops all messages in flight between two endpoints. Returns whether there were any. */
    boolean reset(int a, int b) {
        boolean lost = links[a][b].inFlight + links[b][a].inFlight > 0;
        links[a][b].connection++;
        links[b][a].connection++;
        return lost;
    }

    /** Delivers up to {@code most} old messages again. Returns whether any message is replayed. */
    boolean replay(int most, SeededRandom by) {
        return replay(past, most, by);
    }

    private boolean replay(@Nullable Runnable[] of, int most, SeededRandom by) {
        boolean any = false;
        for (int i = 0; i < most; i++) {
            Runnable arrive = of[by.below(of.length)];
            if (arrive != null) {
                repeat(by.exponential(REPLAY / 100), arrive);
                any = true;
            }
        }
        return any;
    }

    /**
     * Works like {@link #replay}, but picks only from recent AppendReply and ReadIndexReply
     * messages. Reads rely on these replies to confirm leadership.
     */
    boolean replayConfirmations(int most, SeededRandom by) {
        return replay(confirmations, most, by);
    }

    /** Drops all matching messages from now on. This replaces the previous filter. */
    void drop(Predicate<Message> kind) {
        dropped = kind;
    }

    void cut(int from, int to) {
        addObstacle((a, b, message) -> a == from && b == to, () -> {});
    }

    void cutBothWays(int a, int b) {
        cut(a, b);
        cut(b, a);
    }

    /**
     * Cuts an endpoint off from the endpoints numbered below {@code others}, in one or both
     * directions.
     */
    void isolate(int endpoint, int others, boolean outgoing, boolean incoming) {
        addObstacle(
                (from, to, message) -> outgoing && from == endpoint && to < others
                        || incoming && to == endpoint && from < others,
                () -> {});
    }

    /** Removes all obstacles and the drop filter. */
    void heal() {
        dropped = m -> false;
        obstacles.clear();
    }

    /** Sets a link's mean delay in nanoseconds and its fault probabilities. */
    public void quality(int from, int to, long delay, double loss, double repeat, double reorder) {
        Link link = links[from][to];
        link.delay = delay;
        link.loss = loss;
        link.repeat = repeat;
        link.reorder = reorder;
    }

    int endpoints() {
        return links.length;
    }

    /** Returns the total number of messages sent. */
    long sent() {
        return sent;
    }

    /** Returns the number of messages sent, indexed by sender and receiver. */
    long[][] sentByLink() {
        long[][] counts = new long[links.length][links.length];
        for (int from = 0; from < links.length; from++) {
            for (int to = 0; to < links.length; to++) {
                counts[from][to] = links[from][to].sent;
            }
        }
        return counts;
    }
}
