package io.raftd.kv.history;

import io.raftd.node.port.Excerpt;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Makes a history fit a disk that has lost the room for the chunks that only lend. It copies their
 * lenders into an {@link Excerpt}, which then takes their place.
 */
final class Thinning {
    private final ChangeLog log;
    private final Consumer<Excerpt> replace;
    private boolean running;

    /** The excess that the last thinning has left, and that another would leave too. */
    private long tolerated;

    Thinning(ChangeLog log, Consumer<Excerpt> replace) {
        this.log = log;
        this.replace = replace;
    }

    /** Returns whether an excerpt is being made, which would lack the lender of a new change. */
    boolean isRunning() {
        return running;
    }

    void startIfDue() {
        tolerated = Math.min(tolerated, log.excessBytes());
        if (running || log.excessBytes() <= tolerated + log.space.chunkBytes()) {
            return;
        }
        running = true;
        log.seal();
        List<Chunk> offered = List.copyOf(log.chunks()
                .subList(log.chunkOf(log.missingThrough() + 1), log.chunks().size()));
        Loans loans = new Loans(log.space, log.writer.allowance());
        long intactFrom = log.intactFrom();
        long end = log.end();
        log.reads.submit(
                true,
                (sequential, scattered) -> {
                    long start = end;
                    for (int i = offered.size() - 1; i >= 0 && !loans.isFull(); i--) {
                        offered.get(i)
                                .read(sequential)
                                .forEach(change -> loans.add(change, intactFrom));
                        start = offered.get(i).start;
                    }
                    Excerpt excerpt = loans.excerptBefore(start);
                    loans.copy(scattered, 0, excerpt);
                    return excerpt;
                },
                this::finish);
    }

    private void finish(Optional<Excerpt> excerpt) {
        running = false;
        if (excerpt.isPresent() && !log.chunks().isEmpty() && excerpt.get().end() >= log.start()) {
            replace.accept(excerpt.get());
            tolerated = log.excessBytes();
        }
    }
}
