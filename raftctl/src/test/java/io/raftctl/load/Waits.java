package io.raftctl.load;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Records how long the requests of all clients wait, in time and in the bytes of the writes that
 * finish meanwhile. The bytes do not depend on the speed of the machine. Any thread may use this.
 */
final class Waits {
    private final Set<Request> pending = new HashSet<>();
    private final Map<String, List<Wait>> byKind = new TreeMap<>();
    private final long leastBacklog;
    private long pendingBytes;
    private long finishedBytes;

    /**
     * What one request has waited for.
     *
     * @param backlog the bytes of the writes that were pending when it was sent, and its own
     * @param passed the bytes of the other writes that finished before it did
     */
    record Wait(double seconds, long backlog, long passed) {}

    /** A request that has been sent. */
    final class Request {
        private final long sentAt = System.nanoTime();
        private final long finishedBefore = finishedBytes;
        private final String kind;
        private final int bytes;
        private final long backlog;

        private Request(String kind, int bytes) {
            this.kind = kind;
            this.bytes = bytes;
            backlog = Math.max(pendingBytes, leastBacklog);
        }

        /** Records the wait of a request that has succeeded. */
        void finish() {
            synchronized (Waits.this) {
                if (pending.contains(this)) {
                    note();
                    forget();
                    finishedBytes += bytes;
                }
            }
        }

        /** Leaves out a request that has failed or is given up. */
        void forget() {
            synchronized (Waits.this) {
                pendingBytes -= pending.remove(this) ? bytes : 0;
            }
        }

        private void note() {
            double seconds = (System.nanoTime() - sentAt) / 1e9;
            byKind.computeIfAbsent(kind, first -> new ArrayList<>())
                    .add(new Wait(seconds, backlog, finishedBytes - finishedBefore));
        }
    }

    /**
     * Creates an empty record. {@code leastBacklog} is the size of the burst of writes with which
     * the load begins. They arrive in any order, so each of them may find all the others.
     */
    Waits(long leastBacklog) {
        this.leastBacklog = leastBacklog;
    }

    /** Begins the wait of a request that writes this many bytes. */
    synchronized Request send(String kind, int bytes) {
        pendingBytes += bytes;
        Request request = new Request(kind, bytes);
        pending.add(request);
        return request;
    }

    /** Returns the waits by kind of request. An unanswered one counts with its wait so far. */
    synchronized Map<String, List<Wait>> end() {
        pending.forEach(Request::note);
        pending.clear();
        Map<String, List<Wait>> waits = new TreeMap<>(byKind);
        byKind.clear();
        return Collections.unmodifiableMap(waits);
    }

    synchronized long finishedBytes() {
        return finishedBytes;
    }
}
