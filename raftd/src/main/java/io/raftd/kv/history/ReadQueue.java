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
 * Runs the reads of the files on a worker thread, in the order of arrival, but urgent ones first.
 * Only one runs at a time. That limits their memory, because a caller usually releases its result
 * before the next read is done.
 */
final class ReadQueue {
    private final Supplier<HistoryFiles.Input> files;
    private final Supplier<List<List<RecordedChange>>> inHeap;
    private final Consumer<IOException> failures;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private Worker worker = Worker.INLINE;
    private boolean busy;

    /**
     * A read on the worker thread. Its two sources differ only in speed: {@code sequential} reads
     * large blocks, and {@code scattered} small ones.
     */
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
     * Queues a read, ahead of the others if it is urgent. {@code done} gets the result, or an empty
     * Optional if the read has failed.
     */
    <T> void submit(boolean urgent, Read<T> read, Consumer<Optional<T>> done) {
        Runnable job = () -> start(read, done.andThen(_ -> next()));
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
                failures.andThen(_ -> done.accept(Optional.empty())));
    }

    private void next() {
        busy = !waiting.isEmpty();
        if (busy) {
            waiting.remove().run();
        }
    }
}
