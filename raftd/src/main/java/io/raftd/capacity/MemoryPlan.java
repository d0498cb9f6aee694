package io.raftd.capacity;

/**
 * Divides a node's memory. The shares of the heap add up to the heap, so all can be full at once.
 *
 * <p>Only a restore makes the store outgrow its share, because it holds the old and the new keys at
 * once. The shares of connections, requests, answers and sorts then shrink by as much.
 *
 * @param heap the size of the heap. The JVM allows as much direct memory again.
 * @param stored the size of the state, and of a restore in progress when it is complete
 */
public record MemoryPlan(long heap, long stored) {
    private static final long MIB = 1 << 20;

    /** The part of the heap that the limit of the state leaves out of account. */
    private static final long SET_ASIDE = 24 * MIB;

    /** The entries that a leader sends to a follower ahead of its acknowledgements. */
    public static final int WINDOW = 8 << 20;

    /** The heap of an idle connection for gRPC, which takes the most. */
    private static final int PLAIN_CONNECTION_BYTES = 5 << 10;

    private static final int TLS_CONNECTION_BYTES = 12 << 10;

    /** The limit of client connections, however large the heap is. */
    public static final int MAX_CLIENTS = 10_000;

    public MemoryPlan(long heap) {
        this(heap, 0);
    }

    public static MemoryPlan ofThisProcess() {
        return new MemoryPlan(Runtime.getRuntime().maxMemory());
    }

    /**
     * Returns the share of the program's own objects, of unused room in pages, and of the
     * collector.
     */
    public long runtime() {
        return 10 * MIB + heap / 16;
    }

    /** Returns the default and the highest limit of the state. */
    public long state() {
        return Math.max(heap / 16, (heap - SET_ASIDE) / 8 * 3);
    }

    /** Returns the size from which a state cannot fit, even if nothing else needs the heap. */
    public long ceiling() {
        return Math.max(state() / 4 * 9, heap - runtime() - log());
    }

    /** Returns the limit of the commands that wait for their commit. */
    public long pendingWrites() {
        return Math.min(32 * MIB, heap / 24);
    }

    /**
     * Returns the limit of the entries that stay in the heap after they are durable and applied.
     */
    public int logCache() {
        return (int) Math.min(4 * MIB, heap / 64);
    }

    /**
     * Returns the share of the log. A pending command is there twice, as itself and as an entry.
     */
    public long log() {
        return logCache() + Math.max(WINDOW, 2 * pendingWrites());
    }

    /**
     * Returns the size of each of the history's buffers: the newest changes, those read from the
     * files, and the pages that watches share.
     */
    public long historyBuffer() {
        return Math.min(4 * MIB, heap / 128);
    }

    public long watches() {
        return heap / 16;
    }

    /** Returns the share of the client connections themselves. */
    public long connections() {
        return granted(wantedConnections());
    }

    /** Returns how many client connections fit into their share. */
    public int maxClients(boolean tls) {
        return (int) (connections() / (tls ? TLS_CONNECTION_BYTES : PLAIN_CONNECTION_BYTES));
    }

    /** Returns the limit of unanswered requests and open streams. More would only wait longer. */
    public long requests() {
        return granted(wantedRequests());
    }

    /** Returns the limit of unsent answers, for each of the native protocol and etcd's API. */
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
        // Even a node whose data is too large for it must take the request that deletes some.
        return (long) (wanted * Math.min(1, Math.max(left, Math.max(heap / 64, 3 * MIB)) / all));
    }

    /** Returns what the store and the clients have together. */
    private long shared() {
        return heap - runtime() - log() - 3 * historyBuffer() - watches();
    }

    /** Returns the share of the store. What the state leaves of it is for old data. */
    public long store() {
        return shared() - connections() - requests() - 2 * answers() - sorts();
    }

    /** Returns how much old data the store may keep, however full it is. */
    public long leastOldData() {
        return heap / 64;
    }

    /** Returns the direct memory for partly received requests. It holds one of the largest size. */
    public long clientFrames() {
        return Math.max(8 * MIB, Math.min(64 * MIB, heap / 8));
    }

    /** Returns the same for the messages of peers. */
    public long peerFrames() {
        return Math.max(17 * MIB, Math.min(256 * MIB, heap / 4));
    }

    /** Returns the smallest heap whose {@link #state} has the given size. */
    public static long heapFor(long stateBytes) {
        return stateBytes / 3 * 8 + SET_ASIDE;
    }

    /**
     * Returns the setting for that heap. Some collectors keep a thirtieth of -Xmx to themselves.
     */
    public static String settingFor(long stateBytes) {
        return "RAFTD_JAVA_OPTS=-Xmx" + (heapFor(stateBytes) / 29 * 30 / MIB + 1) + "m";
    }
}
