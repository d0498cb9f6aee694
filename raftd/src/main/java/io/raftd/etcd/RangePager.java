package io.raftd.etcd;

import io.raftd.protocol.wire.Request;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Completes the key ranges of an etcd call that did not fit into one response from raftd's store.
 * It reads the remaining keys page by page. All pages of a range are read at the same revision, so
 * the result is still atomic.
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

    /**
     * Reads the missing pages of all ranges, and then runs {@code then}. Fails the call on an
     * error.
     */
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
