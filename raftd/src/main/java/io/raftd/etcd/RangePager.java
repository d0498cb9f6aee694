package io.raftd.etcd;

import io.raftd.protocol.wire.Request;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Reads the rest of the ranges that one native response has cut off. Each range is read at a fixed
 * revision, so the result is still atomic.
 */
final class RangePager {
    private final EtcdCall call;
    private final List<Part> parts;
    private final Runnable then;

    /** A range, and the revision at which its first page was read. */
    record Part(RangeSelection selection, long revision) {}

    RangePager(EtcdCall call, List<Part> parts, Runnable then) {
        this.call = call;
        this.parts = parts;
        this.then = then;
    }

    /** Completes all parts and then runs the action, or fails the call. */
    void run() {
        for (Part part : parts) {
            if (!part.selection.isComplete()) {
                readPage(part);
                return;
            }
        }
        then.run();
    }

    private void readPage(Part part) {
        Backend backend = call.backend();
        long held = parts.stream().mapToLong(each -> each.selection.bytes()).sum();
        if (!call.rpc().isOpen() || !backend.reserve(held)) {
            call.fail(EtcdErrors.RESULT_TOO_LARGE);
            return;
        }
        EtcdCall reading = call.catching(error -> {
            backend.release(held);
            call.fail(error);
        });
        Request page = KvTranslation.single(
                part.selection.nextPage(part.revision), backend.allowsStaleRead());
        // The pause lets the event loop serve its sockets between two pages.
        backend.loop()
                .schedule(
                        () -> reading.ask(page, response -> {
                            backend.release(held);
                            part.selection.add(response.getTxn().getResults(0));
                            run();
                        }),
                        1,
                        TimeUnit.MILLISECONDS);
    }
}
