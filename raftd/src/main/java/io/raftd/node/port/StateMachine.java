package io.raftd.node.port;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.raft.model.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state machine, to which a node applies committed entries. The machine is
 * deterministic, single-threaded and held in memory, except for its history of changes. An
 * exception from {@link #apply} stops the node.
 */
public interface StateMachine {
    /** The result of a command. It is opaque to the node, which only passes it to the proposer. */
    interface Result {}

    /** A request to read the current state. It is opaque to the node. */
    interface Query {}

    /** The result of a {@link Query}. */
    interface Answer {}

    /**
     * Applies the next committed entry. Entries of every type arrive here, in order and without
     * gaps.
     */
    Result apply(Entry entry);

    /**
     * Applies the next committed entry as far as the budget goes. Returns null if the entry is not
     * finished; the caller then passes the same entry again, after the next input if the budget
     * {@link WorkBudget#isWaiting}. Meanwhile, queries see no half-done write, and {@link #digest}
     * and {@link #view} must not be called.
     */
    default @Nullable Result apply(Entry entry, WorkBudget budget) {
        return apply(entry);
    }

    Answer query(Query query);

    /**
     * Gives the machine threads for its {@link HistoryFiles}. Until then, its methods may block.
     */
    default void runOn(Worker writes, Worker reads) {}

    /** Tells a machine that was just {@link #read} the feature level of its snapshot. */
    default void loadedAt(int featureLevel) {}

    /** Lets the machine adapt its files to the free space. The node calls this every second. */
    default void checkFiles() {}

    /**
     * Frees this machine's data, because a snapshot is going to replace it. {@code then} runs once
     * {@link #read} may be called for that. The machine applies nothing more, and serves no reads.
     */
    default void discard(Runnable then) {
        then.run();
    }

    /**
     * Returns a hash of the whole state, including client sessions. Nodes that have applied the
     * same entries return the same hash. The hash is maintained incrementally, so the call is
     * cheap.
     */
    long digest();

    /**
     * Estimates the heap usage of the state, including client sessions. Like {@link #digest}, the
     * estimate is cheap to get and depends only on the applied entries.
     */
    long heapBytes();

    /** Returns {@link #heapBytes}, plus what a restore in progress is going to take beside it. */
    default long reservedBytes() {
        return heapBytes();
    }

    /** Estimates the size of a snapshot of the state. The estimate is cheap to get. */
    default long storedBytes() {
        return reservedBytes();
    }

    /** Returns the part of {@link #heapBytes} that client sessions use. */
    default long sessionBytes() {
        return 0;
    }

    /** Returns whether the command may add to {@link #sessionBytes}. */
    default boolean usesSession(byte[] command) {
        return false;
    }

    /**
     * Returns how many bytes the command would add if it were applied now, not counting sessions.
     * The result may be zero or negative.
     */
    long growth(byte[] command);

    /**
     * Returns an upper bound on the extra bytes that a command can add to the state, whatever the
     * state contains. The bound leaves out the command's own length and the fixed cost of one plain
     * write, because the caller already counts both. The leader calls this for every command.
     */
    default long overhead(byte[] command) {
        return 0;
    }

    /**
     * Returns whether the state is still in a form that only replays need. It then takes no
     * client's command, until the feature level has risen and {@link #maintenance} has converted
     * it.
     */
    default boolean needsMigration() {
        return false;
    }

    /**
     * Returns the maintenance commands that the leader should propose now, such as one that trims
     * the history. The leader calls this often, once it has applied an entry of its own term.
     *
     * @param nowMs the current cluster time
     * @param maxStateBytes the lowest size limit of any member
     */
    default List<byte[]> maintenance(long nowMs, long maxStateBytes) {
        return List.of();
    }

    /**
     * Returns the commands that end the leases which are overdue at the current cluster time. If
     * those have too many keys, the commands end only the ones that are longest overdue.
     *
     * @param maxKeys limits their keys, as far as one command allows. A lease counts as one at
     *     least.
     */
    default List<byte[]> expiries(long nowMs, long maxKeys) {
        return List.of();
    }

    /** Returns whether a lease still exists that had run out by this cluster time. */
    default boolean hasLeaseOverdueAt(long timeMs) {
        return false;
    }

    /** Begins a forecast at the first entry that is not completely applied. */
    default Forecast forecast() {
        return (_, _) -> null;
    }

    /** Looks ahead at committed commands of the current term, without changing the state. */
    interface Forecast {
        /** Takes the next command, and returns its result if that is certain, or else null. */
        @Nullable
        Result next(byte[] command, long clusterTimeMs);
    }

    /**
     * Captures the current state in O(1). Another thread may serialize the view while this machine
     * applies more entries.
     */
    View view();

    /**
     * Like {@link #view}, but leaves out what the machine keeps in files. Its bytes suit a backup,
     * and no replica.
     */
    default View viewOfMemory() {
        return view();
    }

    /** An immutable view of the state. */
    interface View {
        /** Serializes the whole state. Equal states produce equal bytes. */
        void writeTo(OutputStream out) throws IOException;

        /** Returns about how many bytes {@link #writeTo} writes, or 0 if that is unknown. */
        default long estimatedBytes() {
            return 0;
        }

        /** Returns, on the event loop, whether {@link #writeTo} may begin. */
        default boolean isReady() {
            return true;
        }

        /**
         * Returns, on any thread, whether entries are going to wait for this view to be written.
         */
        default boolean isUrgent() {
            return false;
        }

        /** Makes the view {@linkplain #isUrgent urgent}. */
        default void hurry() {}

        /** Frees the view, on the event loop. The machine may apply nothing more until then. */
        default void close() {}
    }

    /**
     * Creates a new state machine from the bytes that a {@link View} wrote. Any thread may call
     * this. The new machine takes over the files, so this one must be unused or discarded.
     *
     * @throws IOException if the stream does not hold exactly one valid state
     * @throws StateTooLarge if the heap cannot hold the state
     */
    StateMachine read(InputStream in) throws IOException;

    /**
     * Fails as {@link #read} would, but uses no file. Any thread may call this at any time.
     *
     * @param keep whether to keep the state in the heap, if it fits and needs no file until its end
     * @return if the state was kept, the rest of a {@link #read}, which takes over the files
     */
    default Optional<Supplier<StateMachine>> check(InputStream in, boolean keep)
            throws IOException {
        read(in);
        return Optional.empty();
    }

    /**
     * Reads the start of a state that an operator supplies, and returns why it may differ from the
     * replicas' state at the same entry, or null. Any thread may call this at any time.
     */
    default @Nullable String whyUnfitForReplica(InputStream in) throws IOException {
        return null;
    }
}
