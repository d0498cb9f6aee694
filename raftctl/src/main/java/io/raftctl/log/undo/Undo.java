package io.raftctl.log.undo;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.storage.entries.LogEntry;
import io.raftctl.storage.entries.Operation;
import io.raftctl.storage.keys.Store;
import io.raftctl.storage.keys.WideTxn;
import io.raftctl.storage.keys.WriteBatches;
import io.raftctl.storage.past.NewLeases;
import io.raftctl.storage.remote.ClusterLog;
import io.raftd.client.Outcome;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.wire.ChangePage.KeyChange;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    private final EndedLeases ended;
    private final NewLeases leases;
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
        log = ClusterLog.current(globals, probe);
        mistake = Mistake.read(log, range, by, globals.progress());
        plan = new UndoPlan(mistake::includes, this::isExpiry, this::operations);
        changes = new Changes(globals, probe, keys, range, this::observe);
        ended = new EndedLeases(globals, probe);
        leases = new NewLeases(globals.machine(), probe.client());
    }

    Mistake mistake() {
        return mistake;
    }

    /** Returns the plan, without changing anything. */
    UndoPlan plan() {
        if (mistake.timeMs() != null) {
            changes.begin(log);
            ended.resolve(plan.changed().toList());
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
            log = ClusterLog.current(globals, probe);
        }
        return log.entry(index).write();
    }

    /** Returns whether an earlier run of this undo has written some keys back. */
    boolean hasRunBefore() {
        return plan.leftOut(Reversal.Obstacle.ALREADY_UNDONE).stream()
                .collect(Collectors.groupingBy(Reversal::laterIndex))
                .entrySet()
                .stream()
                .anyMatch(entry -> {
                    List<Operation> written = operations(entry.getKey());
                    return entry.getValue().stream().anyMatch(each -> each.isAmong(written));
                });
    }

    /** Fails if the plan lacks keys, because their deadlines are unknown. */
    void checkComplete() {
        ended.checkKnown(plan);
    }

    /** Reverses the changes. {@code progress} gets the number of keys that are done. */
    void run(LongConsumer progress) {

        changes.catchUp();
        WriteBatches<Reversal> batches =
                new WriteBatches<>(probe.client(), each -> each.write(leases), batch -> {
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
        batch.stream()
                .filter(r -> !r.isDone())
                .forEach(r -> r.age(globals.machine().currentTimeMillis()));
        List<Reversal> due = batch.stream()
                .filter(r -> !r.isDone() && r.obstacle() == null && !r.isEmpty())
                .toList();
        if (due.isEmpty()) {
            return;
        }
        List<Long> expected = due.stream().map(Reversal::revision).toList();
        Outcome outcome = leases.write(
                due.stream().flatMap(each -> Stream.ofNullable(each.detached())).toList(),
                () -> store.attempt(
                        WideTxn.of(due.stream().map(each -> each.write(leases)).toList())));
        if (outcome.response().getRejection().getCause() == Rejection.Cause.LEASE_NOT_FOUND
                && ended.resolve(due)) {
            send(due);
            return;
        }
        TxnResult result = Failure.check(outcome).response().getTxn();
        writes++;
        globals.invocation().changed();
        sentRevision = result.getRevision();
        List<TxnResult.OpResult> results = WideTxn.results(result, due.size());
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
                .filter(i -> !due.get(i).isDone() && due.get(i).revision() != expected.get(i))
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
        List<String> words = new ArrayList<>(List.of("undo", "--index", range.toString()));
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
