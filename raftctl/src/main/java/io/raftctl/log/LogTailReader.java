package io.raftctl.log;

import io.raftctl.cli.Failure;
import io.raftctl.cli.output.Text;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.log.RecentEntries.Line;
import io.raftctl.storage.DamageException;
import io.raftctl.storage.entries.LogDecoder;
import io.raftctl.storage.entries.LogEntry;
import io.raftctl.storage.remote.RunningLog;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Status;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Polls running nodes for their last log entries (the tail), which the dashboard shows.
 *
 * <p>A poll reads a node's log only if the node's status shows a change. The poll fetches only new
 * entries, in at most two requests. Entries that do not fit are left for the next poll. If a log
 * was truncated or has advanced too far, the reader discards the cached tail and fetches it afresh,
 * which can take two more requests. {@link TermMarks} finds the terms of the entries before the
 * tail.
 */
public final class LogTailReader {
    /** The number of entries kept per node. */
    private static final int KEPT = 200;

    /** How far back a poll searches for the members that a configuration has changed. */
    private static final int PAST_BYTES = 8 << 20;

    private static final int PAGE_BYTES = 256 << 10;
    private static final int MAX_TEXT_LENGTH = 160;

    private final ClusterProbe probe;
    private final Duration timeout;
    private final Map<String, FollowedLog> known = new HashMap<>();

    private @Nullable String denial;

    /** What the reader knows of one node's log. */
    private static final class FollowedLog {
        final RunningLog remote;
        final LogDecoder decoder = new LogDecoder(null);
        final TermMarks marks = new TermMarks();
        List<Line> lines = List.of();

        FollowedLog(RunningLog remote) {
            this.remote = remote;
        }

        Optional<Line> at(long index) {
            try {
                return Optional.of(line(remote.entry(index)));
            } catch (Failure | DamageException unreadable) {
                Failure.checkInterrupted();
                return Optional.empty();
            }
        }
    }

    /** Creates a reader that uses the probe's client, with the given timeout per request. */
    public LogTailReader(ClusterProbe probe, Duration timeout) {
        this.probe = probe;
        this.timeout = timeout;
    }

    /** Returns the tails by node id. Unreachable nodes and unreadable logs are left out. */
    public Map<String, RecentEntries> read(List<NodeView> nodes) {
        Map<String, RecentEntries> tails = new HashMap<>();
        denial = null;
        for (NodeView node : nodes) {
            Status status = node.status();
            String id = node.id();
            if (status != null && id != null && !tails.containsKey(id)) {
                RecentEntries tail = tail(node.address(), status);
                if (tail != null) {
                    tails.put(id, tail);
                }
            }
        }
        return tails;
    }

    /** Returns why a node denied the last {@link #read} access to its log, or null. */
    public @Nullable String denial() {
        return denial;
    }

    /** Updates and returns one node's tail. Returns null if the log cannot be read. */
    private @Nullable RecentEntries tail(String address, Status status) {
        FollowedLog log = known.computeIfAbsent(
                address, _ -> new FollowedLog(new RunningLog(probe.client(), address, timeout)));
        List<Line> before = log.lines;
        log.lines = List.of();
        try {
            log.lines = next(log, before, status);
            long commit = status.getCommitIndex();
            return new RecentEntries(
                    commit,
                    log.lines,
                    log.marks.update(log.lines, status.getFirstIndex(), commit, log::at));
        } catch (Failure | DamageException e) {
            Failure.checkInterrupted();
            if (e instanceof Failure failure && failure.code() == ErrorCode.DENIED) {
                denial = failure.getMessage();
            }
            return null;
        }
    }

    private static List<Line> next(FollowedLog log, List<Line> before, Status status) {
        long last = status.getLastIndex();
        List<Line> lines = before;
        if (!before.isEmpty() && !isEnd(before, last, status.getLastTerm())) {
            Line end = end(before);
            boolean near = last > end.index() && last - end.index() < KEPT;
            lines = near ? extend(log, before) : List.of();
        }
        if (lines.isEmpty() && status.getFirstIndex() <= last) {
            lines = newest(log, Math.max(status.getFirstIndex(), last - KEPT + 1), last);
        }
        List<Line> uncompacted = lines.stream()
                .filter(line -> line.index() >= status.getFirstIndex())
                .toList();
        return uncompacted.subList(Math.max(0, uncompacted.size() - KEPT), uncompacted.size());
    }

    private static boolean isEnd(List<Line> lines, long index, long term) {
        return end(lines).index() == index && end(lines).term() == term;
    }

    private static Line end(List<Line> lines) {
        return lines.getLast();
    }

    /**
     * Returns the known entries followed by the new ones. The read starts at the last known entry.
     * If that entry has changed, the log was truncated and the result is empty.
     */
    private static List<Line> extend(FollowedLog log, List<Line> before) {
        Line end = end(before);
        List<Line> more = read(log, end.index(), end.sizeBytes());
        if (more.getFirst().crc() != end.crc()) {
            return List.of();
        }
        List<Line> lines = new ArrayList<>(before);
        lines.addAll(more.size() > 1 ? more.subList(1, more.size()) : large(log, end.index() + 1));
        return lines;
    }

    /** Reads an entry that fills a whole page. The result is empty until the entry is on disk. */
    private static List<Line> large(FollowedLog log, long index) {
        try {
            return read(log, index, 0);
        } catch (Failure e) {
            if (e.code() == ErrorCode.INVALID) {
                return List.of();
            }
            throw e;
        }
    }

    /**
     * Reads entries in {@code first..last} with at most two requests. Prefers the newest entries if
     * not all fit.
     */
    private static List<Line> newest(FollowedLog log, long first, long last) {
        List<Line> page = read(log, first, 0);
        if (end(page).index() >= last) {
            return page;
        }
        // The entries are large, so skip ahead to about one page before the end.
        long next = end(page).index() + 1;
        long from = Math.max(next, last - page.size() + 1);
        List<Line> lines = from == next ? new ArrayList<>(page) : new ArrayList<>();
        lines.addAll(read(log, from, 0));
        return lines;
    }

    private static List<Line> read(FollowedLog log, long from, long extraBytes) {
        int maxBytes = (int) Math.min(Integer.MAX_VALUE, PAGE_BYTES + extraBytes);
        List<Line> lines = new ArrayList<>();
        log.decoder.lookBackForMembers(log.remote, PAST_BYTES);
        log.remote.readPage(from, maxBytes, log.decoder, entry -> lines.add(line(entry)));
        return lines;
    }

    /** Returns an entry as the dashboard keeps it. */
    public static Line line(LogEntry entry) {
        String by = entry.by();
        return new Line(
                entry.index(),
                entry.term(),
                entry.type(),
                entry.sizeBytes(),
                entry.timeMs(),
                printable(entry.description()),
                entry.crc(),
                by == null ? null : printable(by),
                EntryValues.of(entry));
    }

    private static String printable(String text) {
        String line = Text.printable(text.getBytes(StandardCharsets.UTF_8));
        return line.codePointCount(0, line.length()) <= MAX_TEXT_LENGTH
                ? line
                : line.substring(0, line.offsetByCodePoints(0, MAX_TEXT_LENGTH)) + "...";
    }
}
