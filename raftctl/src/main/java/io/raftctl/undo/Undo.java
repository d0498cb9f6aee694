package io.raftctl.undo;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.ProgressReporter;
import io.raftctl.cluster.ClusterLog;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Store;
import io.raftctl.cluster.WideTxn;
import io.raftctl.cluster.WriteBatches;
import io.raftctl.offline.LogEntry;
import io.raftctl.offline.Operation;
import io.raftctl.offline.RecordDecoder;
import io.raftd.client.Outcome;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.wire.ChangePage.KeyChange;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.LeaseList;
import io.raftd.protocol.wire.LeaseOp;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans an undo and carries it out, with conditional writes.
 *
 * <p>No condition can tell a key that is still deleted from one that was written and deleted again.
 * So the undo reads the history between its batches. If it has brought back such a key, it deletes
 * the key again. If it is interrupted before that, the next run deletes it.
 */
final class Undo {
    private final Globals globals;
    private final ClusterProbe probe;
    private final Store store;
    private final Mistake mistake;
    private final UndoPlan plan;
    private final Changes changes;
    private final Map<Long, Boolean> expiries = new HashMap<>();
    private ClusterLog log;

    /** The keys that the last write, at {@link #sentRevision}, may have changed. */
    private final Map<ByteString, Reversal> sent = new HashMap<>();

    private long sentRevision;
    private final List<Txn.Op> corrections = new ArrayList<>();
    private final SortedSet<Long> ownEntries = new TreeSet<>();
    private long writes;
    private long reversed;

    Undo(Globals globals, ClusterProbe probe, IndexRange range, List<String> by, KeyRange keys) {
        this.globals = globals;
        this.probe = probe;
        store = Store.of(probe.client()).interruptible();
        log = Changes.log(globals, probe);
        try (ProgressReporter progress = globals.progress()) {
            mistake = Mistake.read(log, range, by, progress);
        }
        plan = new UndoPlan(mistake::includes, this::isExpiry, this::operations);
        changes = new Changes(globals, probe, keys, range, this::observe);
    }

    Mistake mistake() {
        return mistake;
    }

    /** Returns the plan, without changing anything. */
    UndoPlan plan(boolean hasHistory) {
        if (mistake.timeMs() != null) {
            changes.begin(log, hasHistory);
            checkLeases(plan.reversed());
            if (plan.changed().findAny().isEmpty()) {
                mistake.findOriginal(log);
            }
        }
        return plan;
    }

    private boolean isExpiry(long index) {
        return index > 0
                && expiries.computeIfAbsent(index, unknown -> {
                    LogEntry.Write write = write(index);
                    return write != null && write.isExpiry();
                });
    }

    private List<Operation> operations(long index) {
        LogEntry.Write write = index > 0 ? write(index) : null;
        return write == null ? List.of() : write.operations();
    }

    private LogEntry.@Nullable Write write(long index) {
        if (index > log.lastIndex()) {
            log = Changes.log(globals, probe);
        }
        List<LogEntry> read = new ArrayList<>();
        RecordDecoder.read(log.records(index, 1), index, null, read::add);
        return read.getFirst().write();
    }

    /** Leaves out the keys whose leases have ended. Returns whether there were any. */
    private boolean checkLeases(Collection<Reversal> reversals) {
        Set<Long> ended = reversals.stream()
                .map(Reversal::lease)
                .filter(lease -> lease != 0)
                .collect(Collectors.toCollection(HashSet::new));
        LeaseOp.Read.Builder read = LeaseOp.Read.newBuilder();
        for (boolean more = true; more && !ended.isEmpty(); ) {
            LeaseList page = store.leases(read);
            for (LeaseList.Entry lease : page.getLeasesList()) {
                ended.remove(lease.getId());
                read.setAfterId(lease.getId());
            }
            more = page.getMore();
        }
        reversals.stream().filter(r -> ended.contains(r.lease())).forEach(Reversal::leaseEnded);
        return !ended.isEmpty();
    }

    /** Reverses the changes. {@code progress} gets the number of keys that are done. */
    void run(LongConsumer progress) {
        changes.keepHistory();
        changes.catchUp();
        WriteBatches<Reversal> batches =
                new WriteBatches<>(probe.client(), Reversal::write, batch -> {
                    send(batch);
                    progress.accept(reversed);
                });
        for (Reversal reversal : plan.reversed()) {
            batches.add(reversal, reversal.key(), reversal.value());
        }
        batches.flushAtomicallyIfAlone();
        // If a node has refused corrections as too large, halving the batch has not sent them.
        sendCorrections();
    }

    private void send(List<Reversal> batch) {
        List<Reversal> due = batch.stream()
                .filter(r -> !r.isDone() && r.obstacle() == null && !r.isEmpty())
                .toList();
        if (due.isEmpty()) {
            return;
        }
        List<Txn.Op> ops = due.stream().map(Reversal::write).toList();
        Outcome outcome = store.attempt(WideTxn.of(ops));
        if (outcome.response().getRejection().getCause() == Rejection.Cause.LEASE_NOT_FOUND
                && checkLeases(due)) {
            send(due);
            return;
        }
        TxnResult result = Failure.check(outcome).response().getTxn();
        writes++;
        globals.invocation().changed();
        sentRevision = result.getRevision();
        List<TxnResult.OpResult> results = WideTxn.results(result, ops.size());
        for (int i = 0; i < due.size(); i++) {
            if (result.getResultsOmitted() || !results.get(i).getTxn().hasFailedCompare()) {
                sent.put(due.get(i).key(), due.get(i));
            }
        }
        changes.catchUp();
        sent.clear();
        sendCorrections();
        // A key that has just expired needs another condition.
        send(IntStream.range(0, due.size())
                .filter(i -> !due.get(i).isDone() && !due.get(i).write().equals(ops.get(i)))
                .mapToObj(due::get)
                .toList());
    }

    private void sendCorrections() {
        if (!corrections.isEmpty()) {
            Failure.check(store.attempt(WideTxn.of(corrections)));
            corrections.clear();
        }
    }

    private void observe(KeyChange change) {
        KeyValue item = change.getItem();
        Reversal own = item.getModRevision() == sentRevision ? sent.get(item.getKey()) : null;
        if (own == null || !own.restoredBy(item)) {
            plan.accept(change);
        } else if (own.isWrittenSince()) {
            corrections.add(own.deletion(sentRevision));
        } else {
            own.done();
            reversed++;
            ownEntries.add(change.getLogIndex());
        }
    }

    long writes() {
        return writes;
    }

    long reversed() {
        return reversed;
    }

    /** Returns the arguments of the undo that reverses this one, or none if they are unknown. */
    List<String> inverse() {
        if (ownEntries.isEmpty() || ownEntries.first() == 0) {
            return List.of();
        }
        IndexRange range = new IndexRange(ownEntries.first(), ownEntries.last());
        List<String> words = new ArrayList<>(List.of("undo", range.toString()));
        if (range.to() - range.from() >= ownEntries.size()) {
            Stream.of(range.from(), range.to())
                    .map(index -> requireNonNull(requireNonNull(write(index)).session()))
                    .distinct()
                    .forEach(id -> words.addAll(
                            List.of("--by", id.substring(0, LogEntry.Write.SESSION_CHARS))));
        }
        return words;
    }
}
