package io.raftd.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;

import io.raftd.protocol.wire.LogMessage;
import io.raftd.protocol.wire.MessagesPage;
import io.raftd.protocol.wire.MessagesRead;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Keeps the newest diagnostic messages in memory, for {@code raftctl member messages}.
 *
 * <p>Readers poll, and each keeps its own position. So the buffer knows nothing of them, and a
 * reader that hangs costs it nothing. Any thread may call the methods, which do no I/O.
 */
public final class MessageBuffer {
    /** The size limit of each of the two rings. One answer can then hold everything. */
    static final int RING_BYTES = 256 << 10;

    /** The longest text or stack trace, in characters. The rest is cut off. */
    static final int MAX_TEXT = 8 << 10;

    /** Tells the positions in this buffer from those in the buffers of other processes. */
    private final long process = ThreadLocalRandom.current().nextLong();

    private final Ring usual = new Ring();

    /** Any stranger's connection can cause a debug message, which must not push a warning out. */
    private final Ring debug = new Ring();

    private long lastSeq;

    /** A message and its number. The numbers start at 1, and both rings share them. */
    private record Kept(long seq, LogMessage message) {}

    void add(ILoggingEvent event) {
        IThrowableProxy thrown = event.getThrowableProxy();
        LogMessage message = LogMessage.newBuilder()
                .setTimeMs(event.getTimeStamp())
                .setLevel(event.getLevel().toString().toLowerCase(Locale.ROOT))
                .setPart(LogFormat.part(event))
                .setText(cut(event.getFormattedMessage() + LogFormat.fields(event)))
                .setStackTrace(thrown == null ? "" : cut(ThrowableProxyUtil.asString(thrown)))
                .build();
        Ring ring = event.getLevel().isGreaterOrEqual(Level.INFO) ? usual : debug;
        synchronized (this) {
            ring.add(new Kept(++lastSeq, message));
        }
    }

    private static String cut(String text) {
        return text.length() <= MAX_TEXT ? text : text.substring(0, MAX_TEXT) + "...";
    }

    /** Returns the messages after the reader's position, and whether some of them are gone. */
    public synchronized MessagesPage read(MessagesRead request) {
        long after = request.getAfterList().stream()
                .filter(position -> position.getProcess() == process)
                .mapToLong(MessagesRead.After::getSeq)
                .findFirst()
                .orElse(0);
        MessagesPage.Builder page = MessagesPage.newBuilder();
        page.getNextBuilder().setProcess(process).setSeq(lastSeq);
        List<Kept> found = new ArrayList<>();
        for (Ring ring : request.getDebug() ? List.of(usual, debug) : List.of(usual)) {
            ring.collect(after, found);
            if (ring.droppedSeq > after) {
                page.setDroppedUntilMs(Math.max(page.getDroppedUntilMs(), ring.droppedMs));
            }
        }
        found.sort(Comparator.comparingLong(Kept::seq));
        found.forEach(kept -> page.addMessages(kept.message));
        return page.build();
    }

    /** A queue that drops its oldest messages to stay within {@link #RING_BYTES}. */
    private static final class Ring {
        private final Deque<Kept> queue = new ArrayDeque<>();
        private int bytes;

        /** The number and the time of the newest message that was dropped. */
        private long droppedSeq;

        private long droppedMs;

        void add(Kept kept) {
            queue.addLast(kept);
            bytes += kept.message.getSerializedSize();
            while (bytes > RING_BYTES) {
                Kept oldest = queue.removeFirst();
                bytes -= oldest.message.getSerializedSize();
                droppedSeq = oldest.seq;
                droppedMs = oldest.message.getTimeMs();
            }
        }

        /** Adds the messages after a position to the list, newest first. */
        void collect(long after, List<Kept> found) {
            for (Iterator<Kept> newest = queue.descendingIterator(); newest.hasNext(); ) {
                Kept kept = newest.next();
                if (kept.seq <= after) {
                    return;
                }
                found.add(kept);
            }
        }
    }
}
