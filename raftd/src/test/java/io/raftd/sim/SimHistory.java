package io.raftd.sim;

import io.raftd.assembly.StoredData;
import io.raftd.kv.history.HistoryPolicy;
import io.raftd.kv.mvcc.StoreReader;
import io.raftd.raft.model.Snapshot;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Draws how the nodes of a run keep their history, and checks that none has a shorter one than the
 * cluster without a cause. The causes are a fault of a disk, a transfer that was cut short, and
 * more chunks than the heap can describe. Crashes and power losses are none.
 */
final class SimHistory {
    /** How many chunks of 80 bytes fit into half of the heap for old data. */
    private static final long MOST_CHUNKS = ServiceBounds.STORE.leastSpare() / 2 / 80;

    private static final int CHUNKS_IN_BUFFER = 16;
    private static final int LEAST_CHANGE_BYTES = 256;

    private final Simulator world;
    private final CommittedChanges committed;
    private final HistoryPolicy policy;

    /** The histories that a sender has read to their start. */
    private final Set<Transfer> complete = new HashSet<>();

    private int bufferBytes;

    /** The last revision that each node may lack, by its id. */
    private final Map<String, Long> excused = new HashMap<>();

    /** The same for the senders of each snapshot, who pass a short history on. */
    private final Map<Snapshot, Long> passedOn = new HashMap<>();

    private int loadsOnArrival;

    private record Transfer(Snapshot snapshot, long bytes) {}

    /** Notes that a node has adopted a state which it built while the snapshot arrived. */
    void loadedOnArrival() {
        loadsOnArrival++;
    }

    int loadsOnArrival() {
        return loadsOnArrival;
    }

    SimHistory(Simulator world, SeededRandom random, CommittedChanges committed) {
        this.world = world;
        this.committed = committed;
        long duration = world.plan().duration();
        policy = duration == 0
                ? HistoryPolicy.DEFAULT
                : new HistoryPolicy(random.pick(List.of(0, 2000, 600_000)));
        bufferBytes = duration == 0 ? 1 << 20 : random.pick(List.of(4 << 10, 16 << 10));
    }

    /** Makes the buffers and files of later processes large enough for thousands of keys. */
    void enlarge() {
        bufferBytes = 256 << 10;
    }

    StoredData.HistoryOptions options(SimNode node, Executor flush) {
        return new StoredData.HistoryOptions(
                policy, bufferBytes, bufferBytes / 2, flush, node::note);
    }

    /** Lets a short window pass. Until then, the leader trims the changes that grow too old. */
    void awaitLastTrim() {
        if (policy.windowMs() < HistoryPolicy.DEFAULT.windowMs()) {
            double slowest = 1 - world.plan().clocks().drift();
            world.run((long) (policy.windowMs() * SimPlan.MILLISECOND / slowest));
        }
    }

    /** Allows a node to lack the changes so far, and those of the entry that is being applied. */
    void excuse(String node) {
        excused.put(node, committed.totals().revision() + 1);
    }

    void sends(String node, Snapshot snapshot) {
        passedOn.merge(snapshot, excused.getOrDefault(node, -1L), Math::max);
    }

    void sentAll(Snapshot snapshot, long bytes) {
        complete.add(new Transfer(snapshot, bytes));
    }

    void received(String node, Snapshot snapshot, long bytes) {
        excused.merge(node, passedOn.getOrDefault(snapshot, -1L), Math::max);
        if (snapshot.isFollowedByHistory() && !complete.contains(new Transfer(snapshot, bytes))) {
            excuse(node);
        }
    }

    /** Returns the revision from which the node must have the changes. */
    private long oldest(String node) {
        return Math.max(committed.totals().oldest(), excused.getOrDefault(node, -1L) + 1);
    }

    /** Returns whether a node has a cause to lack the changes before a revision, and notes it. */
    boolean mayStartAt(String node, long revision) {
        if (revision > oldest(node) && exceedsHeap(revision - 1)) {
            excused.put(node, revision - 1);
        }
        world.judgements()
                .judges(
                        Check.LENGTH_OF_HISTORY,
                        oldest(node) == committed.totals().oldest());
        return revision <= oldest(node);
    }

    /**
     * Returns whether the heap may be unable to describe all that a revision needs. A revision is
     * lost with its chunk, and a chunk with any change that it refers to.
     */
    private boolean exceedsHeap(long revision) {
        long changesInChunk = bufferBytes / CHUNKS_IN_BUFFER / LEAST_CHANGE_BYTES;
        long needed = committed.oldestReferenced(revision - changesInChunk + 1, revision);
        return committed.countFrom(needed) > MOST_CHUNKS;
    }

    void check(String node, StoreReader store) {
        Violation.unless(
                !world.plan().coordination()
                        || !store.keepsHistory()
                        || mayStartAt(node, store.oldestRetained()),
                "History: %s has lost the changes before revision %d without a cause",
                node,
                store.oldestRetained());
    }
}
