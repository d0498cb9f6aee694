package io.raftd.kv.history;

import io.raftd.node.port.HistoryFiles;
import io.raftd.node.port.Worker;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs the reads from the history's files in the order of their arrival. Only one is in progress,
 * so its reader usually gets a turn before the next one takes memory.
 */
final class ReadQueue {
    private final Supplier<HistoryFiles.Input> files;
    private final Supplier<List<List<RecordedChange>>> inHeap;
    private final Consumer<IOException> failures;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private Worker worker = Worker.INLINE;
    private boolean busy;

    /** Reads on the worker's thread, from two sources that suit different patterns of access. */
    interface Read<T> {
        T run(ChangeSource sequential, ChangeSource scattered) throws UnreadableChange;
    }

    ReadQueue(
            Supplier<HistoryFiles.Input> files,
            Supplier<List<List<RecordedChange>>> inHeap,
            Consumer<IOException> failures) {
        this.files = files;
        this.inHeap = inHeap;
        this.failures = failures;
    }

    void runOn(Worker thread) {
        worker = thread;
    }

    /**
     * Queues a read, ahead of the others if it is urgent. {@code done} gets its result, or nothing
     * if it has failed.
     */
    <T> void submit(boolean urgent, Read<T> read, Consumer<Optional<T>> done) {
        Runnable job = () -> start(read, done.andThen(unused -> next()));
        if (urgent) {
            waiting.addFirst(job);
        } else {
            waiting.addLast(job);
        }
        if (!busy) {
            next();
        }
    }

    private <T> void start(Read<T> read, Consumer<Optional<T>> done) {
        List<List<RecordedChange>> newest = inHeap.get();
        worker.run(
                () -> {
                    try (HistoryFiles.Input input = files.get()) {
                        return Optional.of(read.run(
                                new ChangeReader(input, newest, ChangeReader.SEQUENTIAL),
                                new ChangeReader(input, newest, ChangeReader.SCATTERED)));
                    }
                },
                done,
                failures.andThen(unused -> done.accept(Optional.empty())));
    }

    private void next() {
        busy = !waiting.isEmpty();
        if (busy) {
            waiting.remove().run();
        }
    }
}
