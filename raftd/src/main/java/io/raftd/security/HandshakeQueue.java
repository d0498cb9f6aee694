package io.raftd.security;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.raftd.tls.TlsCredentials;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the cryptography of TLS handshakes on one thread, in an order that wastes little of it when
 * more connections arrive than the node can serve:
 *
 * <ol>
 *   <li>Handshakes that have begun go first. One that waits for the other side holds up nobody.
 *   <li>Among the rest, the {@linkplain Kind kinds} take turns, so peers and raftctl overtake a
 *       wave of etcd's clients.
 *   <li>Within a kind, the host that has asked least goes first, so a flood delays only its own
 *       host.
 *   <li>Among equals, the newest goes first, because the oldest is about to give up.
 * </ol>
 *
 * <p>The queue needs no size limit of its own. The node limits the number of connections, each has
 * only a few tasks at a time, and they leave the queue when it closes. This class is thread-safe.
 */
public final class HandshakeQueue {
    /** More than a handshake needs. A host that stalls many and resumes them delays no others. */
    static final int MAX_BEGUN_IN_A_ROW = 8;

    /** How many hosts a lane remembers. */
    private static final int MAX_HOSTS = 4096;

    private static final List<Kind> KINDS = List.of(Kind.values());

    private static final Comparator<Task> ORDER = Comparator.<Task>comparingLong(
                    task -> task.asked.get())
            .thenComparingLong(task -> -task.number);

    /** What the other side claims to be. A false claim gains it only a place in another lane. */
    public enum Kind {
        PEER,
        NATIVE,
        OTHER;

        /** Looks for the ALPN lists that raftd's own programs send, at the start of a handshake. */
        public static Kind of(ByteBuf hello) {
            if (offers(hello, TlsCredentials.PEER_ALPN, TlsCredentials.ALPN)) {
                return PEER;
            }
            return offers(hello, TlsCredentials.ALPN) ? NATIVE : OTHER;
        }

        private static boolean offers(ByteBuf hello, String... protocols) {
            ByteBuf list = Unpooled.buffer(32).writeShort(0);
            for (String protocol : protocols) {
                list.writeByte(protocol.length()).writeCharSequence(protocol, US_ASCII);
            }
            list.setShort(0, list.readableBytes() - Short.BYTES);
            boolean found = ByteBufUtil.indexOf(list, hello) >= 0;
            list.release();
            return found;
        }
    }

    private final Executor thread;
    private final Lane begun = new Lane();

    /** The first tasks of handshakes, in a lane for each kind. */
    private final List<Lane> lanes = KINDS.stream().map(_ -> new Lane()).toList();

    private int turn;
    private int begunInARow;
    private boolean scheduled;

    /** {@code asked} counts the tasks of the connection's host. */
    private record Task(Channel channel, Runnable work, AtomicLong asked, long number) {}

    /** Tasks, and how many each host has added since there were none. */
    private static final class Lane {
        final List<Task> tasks = new ArrayList<>();
        private final Map<String, AtomicLong> asked = new LinkedHashMap<>(16, 0.75f, true);
        private long added;

        void add(Channel channel, Runnable work) {
            if (tasks.isEmpty()) {
                asked.clear();
            } else if (asked.size() > MAX_HOSTS) {
                asked.remove(asked.keySet().iterator().next());
            }
            AtomicLong count =
                    asked.computeIfAbsent(Credentials.hostOf(channel), _ -> new AtomicLong());
            count.incrementAndGet();
            tasks.add(new Task(channel, work, count, added++));
        }
    }

    public HandshakeQueue(Executor thread) {
        this.thread = thread;
    }

    /** Returns the executor for an accepted connection, or without a kind for a dialled one. */
    public Executor executorFor(Channel channel, @Nullable Kind kind) {
        Lane first = kind == null ? begun : lanes.get(KINDS.indexOf(kind));
        AtomicReference<Lane> next = new AtomicReference<>(first);
        channel.closeFuture().addListener(_ -> forget(channel, first));
        return work -> add(next.getAndSet(begun), channel, work);
    }

    /** Returns whether the connection waits for this node, and not for the other side. */
    @SuppressWarnings("ReferenceEquality")
    public synchronized boolean holds(Channel channel) {
        return Stream.concat(Stream.of(begun), lanes.stream())
                .anyMatch(lane -> lane.tasks.stream().anyMatch(task -> task.channel == channel));
    }

    /**
     * Returns the last connection of the longest lane, if more than {@code space} handshakes have
     * not begun. Otherwise returns null.
     */
    public synchronized @Nullable Channel lastBeyond(int space) {
        if (lanes.stream().mapToInt(lane -> lane.tasks.size()).sum() <= space) {
            return null;
        }
        Lane longest = Collections.max(lanes, Comparator.comparingInt(lane -> lane.tasks.size()));
        return Collections.max(longest.tasks, ORDER).channel;
    }

    private synchronized void add(Lane lane, Channel channel, Runnable work) {
        if (channel.isOpen()) {
            lane.add(channel, work);
            if (!scheduled) {
                scheduled = true;
                thread.execute(this::runNext);
            }
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private synchronized void forget(Channel channel, Lane first) {
        first.tasks.removeIf(task -> task.channel == channel);
        begun.tasks.removeIf(task -> task.channel == channel);
    }

    private void runNext() {
        Task task = take();
        if (task != null) {
            thread.execute(this::runNext);
            task.work.run();
        }
    }

    private synchronized @Nullable Task take() {
        Lane lane = nextLane();
        if (lane.tasks.isEmpty()) {
            scheduled = false;
            return null;
        }
        begunInARow = lane == begun ? begunInARow + 1 : 0;
        Task task = Collections.min(lane.tasks, ORDER);
        lane.tasks.remove(task);
        return task;
    }

    private Lane nextLane() {
        if (begun.tasks.isEmpty() || begunInARow >= MAX_BEGUN_IN_A_ROW) {
            for (int i = 0; i < lanes.size(); i++) {
                turn = (turn + 1) % lanes.size();
                if (!lanes.get(turn).tasks.isEmpty()) {
                    return lanes.get(turn);
                }
            }
        }
        return begun;
    }
}
