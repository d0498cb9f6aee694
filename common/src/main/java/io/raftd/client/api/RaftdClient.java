package io.raftd.client.api;

import io.raftd.client.AsyncClient;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterMemory;
import io.raftd.client.Login;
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
 * A client of a raftd cluster. It is thread-safe, so a whole program can share one instance. The
 * client finds the leader and retries until the timeout. Reads are linearizable, and a write takes
 * effect at most once. Strings are stored as UTF-8.
 *
 * <p>The methods block, and throw {@link RaftdException} on failure. {@link #async} offers the same
 * operations, but returns futures.
 */
public final class RaftdClient implements AutoCloseable {
    private final ClusterCalls calls;
    private final @Nullable Fence fence;

    /**
     * The implementation of the blocking methods. Its futures complete directly on the I/O thread,
     * which avoids one thread switch per call.
     */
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
        return connect(ClientOptions.of(endpoints));
    }

    /**
     * Works like {@link #connect(String)}, and logs in. A wrong login fails with DENIED, and so
     * does one at another machine, which needs {@link ClientOptions#withTls} or
     * {@link ClientOptions#withPlainPasswords}.
     */
    public static RaftdClient connect(String endpoints, Login login) {
        return connect(ClientOptions.of(endpoints).withLogin(login));
    }

    /** Creates a client with the given timeouts, certificates and login. */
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

    /** Returns a non-blocking view of this client, whose methods return futures. */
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

    /** Reads all selected keys as they were at a revision. Revision 0 means the current state. */
    public KeyListing list(Keys keys, long revision) {
        return read(direct.list(keys, revision));
    }

    /**
     * Reads one page of keys, up to about 4 MiB. To get the next page, select the remaining keys
     * with {@link Keys#after}, and read them at this page's revision.
     */
    public KeyListing page(TxnOp.Read read) {
        return read(direct.page(read));
    }

    /**
     * Returns the changes since revision {@code from}, inclusive, oldest first. If {@code from} is
     * 0, returns all changes that the cluster still has.
     */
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

    /** Sets a key that is deleted when the given lease or lock ends. Returns the revision. */
    public long put(String key, String value, HeldLease lease) {
        return write(direct.put(key, value, lease));
    }

    /** Runs a put that was built with {@link TxnOp}. Returns the revision. */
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

    /** Deletes all selected keys atomically. Returns the number of deleted keys. */
    public long delete(Keys keys) {
        return write(direct.delete(keys));
    }

    /**
     * Increments a key whose value is a decimal integer. A missing key counts as 0. Returns the new
     * value.
     */
    public long increment(String key, long by) {
        return write(direct.increment(key, by));
    }

    /** Runs a transaction. A failed condition is reported in the result and causes no exception. */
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
     * Returns a lease's remaining time, or an empty result if the lease does not exist. See
     * {@link KeyItem#lease}.
     */
    public Optional<Duration> timeToLive(long lease) {
        return read(direct.timeToLive(lease));
    }

    /**
     * Ends a lease and deletes its keys. The lease may belong to another client. Returns whether
     * the lease existed.
     */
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
     * Waits for a lock. Waiting clients get the lock in order of arrival. The call fails if it
     * cannot join the lock's queue. After joining, it keeps waiting through any outage of the
     * cluster. Locks are not reentrant.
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
     * Joins an election, and runs the task whenever this client is elected. This call does not
     * block. An election uses the lock of the same name, so no client is elected while another
     * client holds that lock.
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
            // The result arrived before the future could be cancelled. Return the result, because
            // it may be a lock that the caller has to release.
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
