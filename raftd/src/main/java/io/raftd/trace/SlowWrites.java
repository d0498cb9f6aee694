package io.raftd.trace;

import io.raftd.protocol.wire.WriteTrace;
import io.raftd.protocol.wire.WriteTrace.Step;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;

/**
 * Records slow writes as events in the node's journal, without flooding the journal. Slow writes
 * are grouped by cause. A cause consists of the write's slowest step and the node on which that
 * step ran.
 *
 * <p>The first {@value #BURST} events of a cause are recorded at once. After that, the cause gets
 * one event per minute, which gives the number of slow writes and describes the slowest write. A
 * cause is forgotten after a minute without a slow write.
 */
final class SlowWrites {
    private static final int BURST = 3;
    private static final long PERIOD_US = 60_000_000;

    private final long limitUs;
    private final ObjLongConsumer<Map<String, ?>> journal;
    private final Map<List<String>, Cause> causes = new HashMap<>();

    /** The slow writes of one cause since its last event. */
    private static final class Cause {
        WriteTrace slowest = WriteTrace.getDefaultInstance();
        long count;
        long events;
        long recordedAt;
    }

    SlowWrites(long limitUs, ObjLongConsumer<Map<String, ?>> journal) {
        this.limitUs = limitUs;
        this.journal = journal;
    }

    long limitUs() {
        return limitUs;
    }

    /**
     * Reports {@code count} slow writes that were applied together. {@code trace} describes the
     * slowest of those writes.
     */
    void add(WriteTrace trace, long count, long now) {
        Step step = trace.getSlowest();
        Cause cause =
                causes.computeIfAbsent(List.of(step.getNode(), step.getName()), _ -> new Cause());
        cause.count += count;
        if (trace.getTotalUs() > cause.slowest.getTotalUs()) {
            cause.slowest = trace;
        }
        if (cause.events < BURST) {
            record(cause, now);
        }
    }

    /** Records the events that are due. */
    void tick(long now) {
        for (Cause cause : causes.values()) {
            if (now - cause.recordedAt >= PERIOD_US) {
                record(cause, now);
            }
        }
        causes.values().removeIf(cause -> now - cause.recordedAt >= PERIOD_US);
    }

    /** Records an event for each cause that has slow writes not yet reported. */
    void flush(long now) {
        causes.values().forEach(cause -> record(cause, now));
    }

    private void record(Cause cause, long now) {
        if (cause.count == 0) {
            return;
        }
        WriteTrace trace = cause.slowest;
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("index", trace.getIndex());
        fields.put("totalUs", trace.getTotalUs());
        fields.put("step", trace.getSlowest().getName());
        fields.put("stepNode", trace.getSlowest().getNode());
        fields.put("stepUs", trace.getSlowest().getDurationUs());
        fields.put("limitUs", limitUs);
        fields.put("count", cause.count);
        journal.accept(fields, trace.getTerm());
        cause.slowest = WriteTrace.getDefaultInstance();
        cause.count = 0;
        cause.events++;
        cause.recordedAt = now;
    }
}
