package io.raftd.client.api;

import io.raftd.client.AsyncClient;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterMemory;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Fence;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A client of a raftd cluster. It is thread-safe, so one instance serves a whole program. The
 * client finds the leader and retries until the timeout. Reads are linearizable, and a write takes
 * effect at most once. Strings are stored as UTF-8.
 *
 * <p>The methods block, and throw {@link RaftdException} on failure. {@link #async} has the same
 * calls as futures.
 */
public final class RaftdClient implements AutoCloseable {
    private final ClusterCalls calls;
    private final @Nullable Fence fence;

    /** Completes its futures on the I/O thread, which saves a blocking call one thread switch. */
    private final RaftdFutures direct;

    private RaftdClient(ClusterCalls calls, @Nullable Fence fence) {
        this.calls = calls;
        this.fence = fence;
        direct = new RaftdFutures(calls, fence, Runnable::run);
    }

    /**
     * Creates a client without TLS and with a timeout of 10 s. The first request opens the
     * connections.
     *
     * @param endpoints one or more {@code HOST:PORT}, separated by commas
     */
    public static RaftdClient connect(String endpoints) {
        return connect(new ClientOptions(
                Endpoint.parseList(endpoints), Duration.ofSeconds(10), Duration.ofSeconds(2)));
    }

    /** Creates a client with the given timeouts and certificates. */
    public static RaftdClient connect(ClientOptions options) {
        return connect(options, null, new ClusterMemory());
    }

    /**
     * Creates a client that is restricted to one cluster.
     *
     * @param only the id of the required cluster, or null to use the cluster found at the endpoints
     * @param memory the cluster id and members learned by earlier clients in this process
     */
    public static RaftdClient connect(
            ClientOptions options, @Nullable UUID only, ClusterMemory memory) {
        return new RaftdClient(new ClusterCalls(new AsyncClient(options, only, memory)), null);
    }

    /** Returns the id of the cluster, which is known after the first successful request. */
    public Optional<UUID> cluster() {
        return Optional.ofNullable(calls.wire.cluster());
    }

    /** Returns the calls of this client as futures. */
    public RaftdFutures async() {
        return new RaftdFutures(calls, fence, ClusterCalls.CALLBACKS);
    }

    /**
     * Returns a view of this client that is tied to a lock. Once the lock is lost, the cluster
     * refuses the view's writes. See {@link RaftdException#isLockLost}. Closing the view has no
     * effect.
     */
    public RaftdClient fenced(HeldLock lock) {
        return fenced(lock.key(), lock.token());
    }

    /** Works like {@link #fenced(HeldLock)} for a lock that another process holds. */
    public RaftdClient fenced(Bytes key, long token) {
        return new RaftdClient(
                calls, Fence.newBuilder().setKey(key.wire).setToken(token).build());
    }

    /** Reads a key. */
    public Optional<KeyItem> get(String key) {
        return read(direct.get(key));
    }

    /** Reads a key. */
    public Optional<KeyItem> get(Bytes key) {
        return read(direct.get(key));
    }

    /** Reads a key as it was at a revision. */
    public Optional<KeyItem> get(String key, long revision) {
        return read(direct.get(key, revision));
    }

    /** Reads a key as it was at a revision. */
    public Optional<KeyItem> get(Bytes key, long revision) {
        return read(direct.get(key, revision));
    }

    /** Reads all selected keys at one revision. */
    public KeyListing list(Keys keys) {
        return read(direct.list(keys));
    }

    /** Reads all selected keys as they were at a revision. 0 means now. */
    public KeyListing list(Keys keys, long revision) {
        return read(direct.list(keys, revision));
    }

    /** Reads up to about 4 MiB of keys. Continue with {@link Keys#after} at the page's revision. */
    public KeyListing page(TxnOp.Read read) {
        return read(direct.page(read));
    }

    /** Returns the changes from a revision on, oldest first. 0 means all that the cluster keeps. */
    public List<KeyEvent> history(Keys keys, long from) {
        return read(direct.history(keys, from));
    }

    /** Sets a key that does not expire. Returns the revision. */
    public long put(String key, String value) {
        return write(direct.put(key, value));
    }

    /** Sets a key that does not expire. Returns the revision. */
    public long put(Bytes key, Bytes value) {
        return write(direct.put(key, value));
    }

    /** Sets a key that expires unless it is put again within the ttl. Returns the revision. */
    public long put(String key, String value, Duration ttl) {
        return write(direct.put(key, value, ttl));
    }

    /** Sets a key that ends with a lease or a lock. Returns the revision. */
    public long put(String key, String value, HeldLease lease) {
        return write(direct.put(key, value, lease));
    }

    /** Runs any put. Returns the revision. */
    public long put(TxnOp.Write put) {
        return write(direct.put(put));
    }

    /** Deletes a key. Returns whether it existed. */
    public boolean delete(String key) {
        return write(direct.delete(key));
    }

    /** Deletes a key. Returns whether it existed. */
    public boolean delete(Bytes key) {
        return write(direct.delete(key));
    }

    /** Deletes all selected keys atomically. Returns their number. */
    public long delete(Keys keys) {
        return write(direct.delete(keys));
    }

    /** Adds to a decimal value, which starts at 0. Returns the sum. */
    public long increment(String key, long by) {
        return write(direct.increment(key, by));
    }

    /** Runs a transaction. A condition that does not hold is a result, not an exception. */
    public TxnOutcome txn(TxnRequest request) {
        return write(direct.txn(request));
    }

    /** Drops the history before a revision. Returns the cluster's revision. */
    public long compact(long revision) {
        return write(direct.compact(revision));
    }

    /** Creates a lease, and renews it until it is closed or lost. */
    public HeldLease lease(Duration ttl) {
        return read(direct.lease(ttl));
    }

    /**
     * Returns the time that a lease has left, or nothing if it does not exist. See
     * {@link KeyItem#lease}.
     */
    public Optional<Duration> timeToLive(long lease) {
        return read(direct.timeToLive(lease));
    }

    /** Ends any client's lease and deletes its keys. Returns whether it existed. */
    public boolean revoke(long lease) {
        return write(direct.revoke(lease));
    }

    /** Opens a watch that sees every change made after this call returns. */
    public KeyWatch watch(Keys keys) {
        return read(direct.watch(keys));
    }

    /** Opens a watch. */
    public KeyWatch watch(Keys keys, WatchOptions options) {
        return read(direct.watch(keys, options));
    }

    /** Waits for a lock with {@link LockOptions#DEFAULT}. */
    public HeldLock lock(String name) throws InterruptedException {
        return await(direct.lock(name));
    }

    /**
     * Waits for a lock. Waiters get it in the order in which they came. The call fails if it cannot
     * join the queue, and waits out any later outage. Locks are not reentrant.
     */
    public HeldLock lock(String name, LockOptions options) throws InterruptedException {
        return await(direct.lock(name, options));
    }

    /**
     * Waits for a lock for a limited time. With a wait of zero, takes the lock only if it is free.
     */
    public Optional<HeldLock> tryLock(String name, LockOptions options, Duration wait)
            throws InterruptedException {
        return await(direct.tryLock(name, options, wait));
    }

    /** Returns the keys of a lock or an election: first the holder, then the waiters in order. */
    public List<KeyItem> lockQueue(String name) {
        return read(direct.lockQueue(name));
    }

    /**
     * Stands in an election, and runs the task whenever this client leads. This call does not
     * block. An election and a lock with the same name exclude each other.
     */
    public Candidacy elect(String name, LockOptions options, Candidacy.Task task) {
        return new Candidacy(this, name, options, task);
    }

    /** Waits for a lock, even if the cluster is unavailable at first. */
    HeldLock awaitElection(String name, LockOptions options) throws InterruptedException {
        return await(direct.awaitLock(name, options, true));
    }

    private static <T> T read(CompletableFuture<T> future) {
        return finish(future, ErrorCode.INTERRUPTED, "interrupted");
    }

    private static <T> T write(CompletableFuture<T> future) {
        return finish(
                future, ErrorCode.UNKNOWN_OUTCOME, "interrupted; the write may still take effect");
    }

    private static <T> T finish(
            CompletableFuture<T> future, ErrorCode ifInterrupted, String message) {
        try {
            return await(future);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw RaftdException.of(ifInterrupted, message);
        }
    }

    private static <T> T await(CompletableFuture<T> future) throws InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw RaftdException.of(e).copy();
        } catch (InterruptedException e) {
            if (future.cancel(false) || future.isCompletedExceptionally()) {
                throw e;
            }
            // The result arrived first. It may be a lock, which must not be dropped.
            Thread.currentThread().interrupt();
            return future.join();
        }
    }

    /**
     * Ends all watches, releases all locks and leases, and closes the connections. Waits up to 2 s
     * for the releases. Pending requests fail.
     */
    @Override
    public void close() {
        if (fence == null) {
            calls.close();
        }
    }
}
