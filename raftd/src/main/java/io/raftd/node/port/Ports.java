package io.raftd.node.port;

import io.raftd.raft.model.Event;

import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The interfaces through which a node uses its disk, the network, its state machine and other
 * threads. These are not network ports.
 *
 * @param machine the state machine, already loaded from the newest snapshot
 * @param disk the executor for calls to {@code storage} and {@code repair}. It runs them one at a
 *     time, in order and outside the event loop.
 * @param background a similar executor for calls to {@code snapshots}, which may be slow
 * @param historyWrites a similar executor for writes to the {@link HistoryFiles}
 * @param historyReads a similar executor for reads from them, and from a snapshot that
 *     {@code background} is busy writing
 * @param completions delivers an input from any thread to the event loop. No input is ever
 *     rejected.
 * @param ids supplies the random id of a new cluster
 * @param events receives the Raft core's events, on the event loop
 */
public record Ports(
        Storage storage,
        StorageRepair repair,
        StorageSpace space,
        SnapshotStore snapshots,
        Transport transport,
        StateMachine machine,
        Executor disk,
        Executor background,
        Executor historyWrites,
        Executor historyReads,
        Consumer<Input> completions,
        Supplier<UUID> ids,
        Consumer<Event> events) {
    /** Returns a worker on one of the executors, whose outcomes reach the node as inputs. */
    public Worker worker(Executor thread) {
        return new Worker(thread, effect -> completions.accept(new Input.Completed(effect)));
    }
    /** Moves the work on the files of a state machine off the event loop. */
    public void attach(StateMachine state) {
        state.runOn(worker(historyWrites), worker(historyReads));
    }

    /** Returns these ports with wrappers in place of five of them. */
    public Ports with(
            Storage log,
            StorageRepair logRepair,
            SnapshotStore store,
            StateMachine state,
            Consumer<Event> listener) {
        return new Ports(
                log,
                logRepair,
                space,
                store,
                transport,
                state,
                disk,
                background,
                historyWrites,
                historyReads,
                completions,
                ids,
                listener);
    }
}
