package io.raftctl.dashboard;

import io.raftctl.dashboard.model.LogReader;
import io.raftctl.dashboard.model.LogReader.Scan;
import io.raftctl.dashboard.model.LogRun;
import io.raftctl.dashboard.model.LogStretch;
import io.raftctl.dashboard.model.TextFilter;
import io.raftctl.log.LogTailReader;
import io.raftctl.storage.entries.EntrySearch;
import io.raftctl.storage.entries.LogDecoder;
import io.raftctl.storage.entries.LogEntry;
import io.raftctl.storage.entries.NodeLog;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Takes one step of a search through a log, which reads a few MiB at most. A log can only be read
 * forwards, so a step backwards must guess how many entries that are.
 */
final class LogScanner {
    private static final long STEP_BYTES = 4 << 20;

    /** How many entries the next step backwards reads. A cancelled step may still change it. */
    private volatile long span = LogReader.MAX_RUNS;

    /** Creates the decoders of a step. */
    interface Decoders {
        /** Returns one for the entries that change keys with a prefix, or for all if it is null. */
        LogDecoder of(byte @Nullable [] prefix);
    }

    /** Returns a stretch at the start of the requested entries, or at their end. */
    LogStretch read(NodeLog log, Scan scan, Decoders decoders) {
        long from = Math.max(scan.from(), log.firstIndex());
        if (from > scan.to()) {
            return LogStretch.after(scan.backwards() ? scan.to() : from - 1);
        }
        if (!scan.backwards()) {
            return new Step(scan, decoders).read(log, from).oldest(LogReader.MAX_RUNS);
        }
        for (long entries = span; ; ) {
            Step step = new Step(scan, decoders);
            LogStretch read = step.read(log, Math.max(from, scan.to() - entries + 1));
            entries = Math.max(1, read.length() * STEP_BYTES / step.search.bytes());
            if (read.to() == scan.to()) {
                boolean isFull = read.runs().size() >= LogReader.MAX_RUNS;
                span = Math.min(entries, isFull ? LogReader.MAX_RUNS : 4 * span);
                return read.newest(LogReader.MAX_RUNS);
            }
        }
    }

    /** One pass over consecutive entries. */
    private static final class Step {
        private final Scan scan;
        private final TextFilter text;
        private final EntrySearch search;
        private final List<LogRun> runs = new ArrayList<>();

        Step(Scan scan, Decoders decoders) {
            this.scan = scan;
            text = new TextFilter(scan.search());
            byte[] prefix = scan.search().getBytes(StandardCharsets.UTF_8);
            search = new EntrySearch(
                    prefix.length == 0 ? null : decoders.of(prefix),
                    decoders.of(null),
                    this::mentions);
        }

        LogStretch read(NodeLog log, long from) {
            long to = search.read(log, from, scan.to(), this::hasEnough, this::add);
            return new LogStretch(from, to, runs, search.hasUnknownLeases());
        }

        /** A step backwards is useless unless it reaches its end, so it gives up later. */
        private boolean hasEnough() {
            return scan.backwards()
                    ? search.bytes() >= 2 * STEP_BYTES
                    : search.bytes() >= STEP_BYTES || runs.size() > LogReader.MAX_RUNS;
        }

        /** The description of a large transaction names only its first keys. */
        private boolean mentions(LogEntry entry) {
            return text.matches(LogRun.text(
                            entry.index(),
                            entry.term(),
                            entry.type(),
                            entry.by(),
                            entry.description()))
                    || entry.write() != null
                            && entry.write().operations().stream()
                                    .anyMatch(op -> text.matches(
                                            new String(op.key(), StandardCharsets.UTF_8)));
        }

        private void add(LogEntry entry) {
            new LogRun(LogTailReader.line(entry)).appendTo(runs);
        }
    }
}
