package io.raftd.capacity;

/**
 * Divides a node's heap into <i>shares</i>, one for each use. The shares add up to the heap, so all
 * of them can be full at once.
 *
 * <p>The key-value <i>store</i> has the largest share. It holds the <i>state</i> (all keys, values,
 * leases and sessions) and <i>old data</i>: what has been overwritten or deleted, but is still
 * needed by a snapshot or a read in progress.
 *
 * <p>During a restore from a backup, the store holds the old and the restored keys at once, and so
 * may need more than its usual share. Whenever {@code stored} exceeds the state's limit
 * ({@link #state}), the shares for connections, requests, unsent answers and the sorting of results
 * shrink to make up the difference.
 *
 * @param heap the size of the heap in bytes. The JVM allows the same amount of direct memory in
 *     addition.
 * @param stored the size of the state in bytes. During a restore, it also includes the size that
 *     the restored keys will have once all of them have arrived.
 */
public record MemoryPlan(long heap, long stored) {
    private static final long MIB = 1 << 20;

    /**
     * The bytes that {@link #state} subtracts from the heap before it gives three eighths of the
     * rest to the state. They cover the fixed needs of the program, which matter in a small heap.
     */
    private static final long SET_ASIDE = 24 * MIB;

    /**
     * How many bytes of log entries a leader may have sent to one follower without an
     * acknowledgement.
     */
    public static final int WINDOW = 8 << 20;

    /**
     * The heap that an idle connection without TLS takes. The figure is for gRPC, the protocol that
     * needs the most.
     */
    private static final int PLAIN_CONNECTION_BYTES = 5 << 10;

    private static final int TLS_CONNECTION_BYTES = 12 << 10;

    /** The highest number of client connections that a node accepts, however large its heap is. */
    public static final int MAX_CLIENTS = 10_000;

    public MemoryPlan(long heap) {
        this(heap, 0);
    }

    public static MemoryPlan ofThisProcess() {
        return new MemoryPlan(Runtime.getRuntime().maxMemory());
    }

    /**
     * Returns the share that covers overhead. That is the program's own objects, the unused space
     * in the nodes of the tree in which the store keeps its keys, and the free space that the
     * garbage collector needs.
     */
    public long runtime() {
        return 10 * MIB + heap / 16;
    }

    /**
     * Returns how many bytes the state may take with this heap. That is both the default and the
     * highest allowed value of the option {@code --max-state}.
     */
    public long state() {
        return Math.max(heap / 16, (heap - SET_ASIDE) / 8 * 3);
    }

    /**
     * Returns the size in bytes above which a state certainly does not fit into the heap, even if
     * the node serves no clients and keeps no old data. It is much higher than {@link #state}, the
     * limit in normal operation.
     */
    public long ceiling() {
        return Math.max(state() / 4 * 9, heap - runtime() - log());
    }

    /** Returns how many bytes of proposed commands may wait to be committed. */
    public long pendingWrites() {
        return Math.min(32 * MIB, heap / 24);
    }

    /**
     * Returns how many bytes of log entries stay cached in the heap after they have been fsynced
     * and applied.
     */
    public int logCache() {
        return (int) Math.min(4 * MIB, heap / 64);
    }

    /**
     * Returns the share of the Raft log: its cache and the pending writes. A pending write counts
     * twice, because the heap has it both as a command and as an encoded log entry.
     */
    public long log() {
        return logCache() + Math.max(WINDOW, 2 * pendingWrites());
    }

    /**
     * Returns the size of each of three buffers for the history: for the newest changes, for those
     * read back from disk, and for events that watchers of the same keys share.
     */
    public long historyBuffer() {
        return Math.min(4 * MIB, heap / 128);
    }

    public long watches() {
        return heap / 16;
    }

    /**
     * Returns the share for the open client connections, not counting their requests and answers.
     */
    public long connections() {
        return granted(wantedConnections());
    }

    /** Returns how many client connections fit into their share. */
    public int maxClients(boolean tls) {
        return (int) (connections() / (tls ? TLS_CONNECTION_BYTES : PLAIN_CONNECTION_BYTES));
    }

    /**
     * Returns the share for unanswered requests and open streams. A stream is a call that keeps
     * sending answers, such as a watch. The share is at most 256 MiB even in a large heap, because
     * accepting more requests would only make them wait longer.
     */
    public long requests() {
        return granted(wantedRequests());
    }

    /**
     * Returns the share for answers that have not been sent yet. A node serves two client
     * protocols, its own and etcd's API, and each of them gets this much.
     */
    public long answers() {
        return granted(wantedAnswers());
    }

    public long sorts() {
        return granted(wantedSorts());
    }

    private long wantedConnections() {
        return Math.min((long) MAX_CLIENTS * TLS_CONNECTION_BYTES, heap / 16);
    }

    private long wantedRequests() {
        return Math.min(256 * MIB, heap / 7);
    }

    private long wantedAnswers() {
        return Math.min(64 * MIB, heap / 16);
    }

    private long wantedSorts() {
        return heap / 32;
    }

    private long granted(long wanted) {
        double all = (double)
                (wantedConnections() + wantedRequests() + 2 * wantedAnswers() + wantedSorts());
        long left = shared() - Math.max(state(), stored) - leastOldData();
        // Leave the clients a minimum of heap, even if the state is so large that nothing is left
        // for them. Otherwise a node with too much data could not accept the request that deletes
        // some of the data.
        return (long) (wanted * Math.min(1, Math.max(left, Math.max(heap / 64, 3 * MIB)) / all));
    }

    /**
     * Returns the heap that is divided between the store and the shares for connections, requests,
     * answers and sorts.
     */
    private long shared() {
        return heap - runtime() - log() - 3 * historyBuffer() - watches();
    }

    /**
     * Returns the share of the store. Whatever the state does not use of it is available for old
     * data.
     */
    public long store() {
        return shared() - connections() - requests() - 2 * answers() - sorts();
    }

    /**
     * Returns how many bytes of old data the store may always keep, even if the state has reached
     * its size limit.
     */
    public long leastOldData() {
        return heap / 64;
    }

    /**
     * Returns how much direct memory the partly received requests of all clients may take. It is
     * always enough for one request of the largest allowed size.
     */
    public long clientFrames() {
        return Math.clamp(heap / 8, 8 * MIB, 64 * MIB);
    }

    /**
     * Returns how much direct memory the partly received messages of other nodes may take. It is
     * always enough for one message of the largest allowed size.
     */
    public long peerFrames() {
        return Math.clamp(heap / 4, 17 * MIB, 256 * MIB);
    }

    /**
     * Returns about the smallest heap, in bytes, for which {@link #state} allows a state of
     * {@code stateBytes}.
     */
    public static long heapFor(long stateBytes) {
        return stateBytes / 3 * 8 + SET_ASIDE;
    }

    /**
     * Returns a setting such as {@code RAFTD_JAVA_OPTS=-Xmx1024m} that suffices for a state. It is
     * a thirtieth above {@link #heapFor}, because some collectors leave that much of -Xmx unusable.
     */
    public static String settingFor(long stateBytes) {
        return "RAFTD_JAVA_OPTS=-Xmx" + (heapFor(stateBytes) / 29 * 30 / MIB + 1) + "m";
    }
}
