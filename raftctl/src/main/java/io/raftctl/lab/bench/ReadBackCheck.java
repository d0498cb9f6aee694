package io.raftctl.lab.bench;

import io.raftctl.cli.Failure;
import io.raftctl.lab.bench.WriteLedger.Verdict;
import io.raftd.protocol.ErrorCode;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a benchmark run. It reads each written key linearizably and compares the value with the
 * {@link WriteLedger}.
 */
final class ReadBackCheck {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final int AT_ONCE = 64;

    /**
     * The result of the verification.
     *
     * @param keys the number of keys read and compared
     * @param sample whether only a sample of the keys was checked
     * @param overwritten the number of keys that another run has overwritten
     * @param unread the number of keys that could not be read
     * @param wrong the number of wrong reads, including reads during the load
     * @param firstProblem a description of the first wrong read, or null
     * @param cause the error for the first key that could not be read, or null
     */
    record Verification(
            long keys,
            boolean sample,
            long overwritten,
            long unread,
            long wrong,
            @Nullable String firstProblem,
            @Nullable ErrorCode cause) {}

    private final Traffic traffic;
    private final int connections;
    private final WriteLedger ledger;
    private long keys;
    private long overwritten;
    private long unread;
    private @Nullable ErrorCode cause;

    ReadBackCheck(Traffic traffic, int connections, WriteLedger ledger) {
        this.traffic = traffic;
        this.connections = connections;
        this.ledger = ledger;
    }

    Verification run() {
        int[] written = written();
        int[] next = {0};
        for (int i = 0; i < Math.min(AT_ONCE, written.length); i++) {
            read(i % connections, written, next);
        }
        while (traffic.inFlight() > 0) {
            traffic.turn(traffic.now() + SECOND);
            Failure.checkInterrupted();
        }
        return new Verification(
                keys,
                ledger.isSample(),
                overwritten,
                unread,
                ledger.wrongReads(),
                ledger.firstProblem(),
                cause);
    }

    private int[] written() {
        IntStream.Builder all = IntStream.builder();
        ledger.each(all::add);
        return all.build().toArray();
    }

    private void read(int connection, int[] written, int[] next) {
        if (next[0] == written.length) {
            return;
        }
        int key = written[next[0]++];
        traffic.get(connection, KeyPicker.key(key), false, (code, response, body) -> {
            switch (code) {
                case OK -> count(ledger.after(key, response.getGot(), body));
                case NOT_FOUND -> count(ledger.after(key, null, body));
                default -> {
                    unread++;
                    cause = cause == null ? code : cause;
                }
            }
            read(connection, written, next);
        });
    }

    private void count(Verdict verdict) {
        keys++;
        overwritten += verdict == Verdict.OVERWRITTEN ? 1 : 0;
    }
}
