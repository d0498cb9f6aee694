package io.raftctl.log;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.offline.LogEntry;
import io.raftctl.offline.StoppedNode;
import io.raftctl.output.Column;
import io.raftctl.output.Json;
import io.raftctl.output.Listing;
import io.raftctl.output.OutputFormat;
import io.raftctl.output.Text;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.LogStatsResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** {@code raftctl log show}: lists the log entries of a running or stopped node. */
final class LogShowCommand extends Verb implements Callable<Integer> {
    /**
     * An entry and whether it is known to be committed. For a stopped node, {@code committed} is
     * null.
     */
    private record Row(LogEntry entry, @Nullable Boolean committed) {
        static void json(Json json, Row row) {
            json.put("index", row.entry.index())
                    .put("term", row.entry.term())
                    .put("type", row.entry.type())
                    .put("sizeBytes", row.entry.sizeBytes())
                    .put("committed", row.committed)
                    .time("time", row.entry.timeMs())
                    .put("summary", row.entry.summary());
        }

        String summary() {
            return Text.printable(entry.summary().getBytes(StandardCharsets.UTF_8));
        }

        String shortSummary() {
            String text = summary();
            return text.codePointCount(0, text.length()) <= SUMMARY_WIDTH
                    ? text
                    : text.substring(0, text.offsetByCodePoints(0, SUMMARY_WIDTH - 3)) + "...";
        }
    }

    /**
     * The width of the WHAT column: the space that the other columns leave in an 80-character line.
     */
    private static final int SUMMARY_WIDTH = 36;

    private static final int BATCH = 500;
    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final Listing.Shape<Row> SHAPE = new Listing.Shape<>(
            "entries",
            List.of(
                    Column.of("INDEX", row -> row.entry.index()),
                    Column.of("TERM", row -> row.entry.term()),
                    Column.of("TYPE", row -> row.entry.type()),
                    Column.of("SIZE", row -> Text.size(row.entry.sizeBytes())),
                    Column.of(
                            "COMMITTED",
                            row -> row.committed == null ? null : row.committed ? "yes" : "no"),
                    Column.wide(
                            "TIME",
                            row -> Text.clockWithMillis(
                                    row.entry.timeMs(), System.currentTimeMillis())),
                    Column.narrow("WHAT", Row::shortSummary),
                    Column.wide("WHAT", Row::summary)),
            Row::json);

    private final LogSourceOptions source = new LogSourceOptions();

    private @Nullable Long from;
    private @Nullable Long to;
    private @Nullable Integer last;
    private boolean follow;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "List the entries of a log",
                "The oldest entry comes first. The column WHAT summarizes each entry."
                        + " -o wide shows that column in full and adds the time of each entry.",
                "For a stopped node, the column COMMITTED shows '-', which means" + " unknown.");
        source.describe(syntax);
        syntax.option("--from")
                .label("INDEX")
                .about("the first index to show")
                .takes(Long.class, value -> from = value);
        syntax.option("--to")
                .label("INDEX")
                .about("the last index to show")
                .takes(Long.class, value -> to = value);
        syntax.option("--last")
                .label("N")
                .about("show only the newest N entries")
                .takes(Integer.class, value -> last = value);
        syntax.option("--follow")
                .about("keep printing entries as they are committed")
                .flag(on -> follow = on);
        syntax.examples(
                "raftctl log show --last 10",
                "raftctl log show --from 100 --to 200 -o jsonl",
                "raftctl log show --node n2 --follow",
                "raftctl log show --data-dir /var/lib/raftd");
    }

    @Override
    public Integer call() {
        checkOptions();
        Path directory = source.directory();
        if (directory != null) {
            return showStopped(directory);
        }
        try (RemoteLog log = source.open(globals())) {
            Listing<Row> listing = globals().output().listing(SHAPE);
            LogStatsResult stats = log.stats();
            long end = follow ? stats.getCommitIndex() : Math.min(stats.getLastIndex(), end());
            long next = print(log, listing, first(stats), end, stats);
            while (follow) {
                globals().pause(INTERVAL);
                LogStatsResult now = log.stats();
                next = print(log, listing, next, now.getCommitIndex(), now);
            }
            listing.end();
            return 0;
        }
    }

    private void checkOptions() {
        if (begin() < 1 || end() < 1) {
            throw Failure.usage("no index " + Math.min(begin(), end()) + ": the first index is 1")
                    .withNext("use 1 or more, or --last 10 for the newest entries");
        }
        if (end() < begin()) {
            throw Failure.usage("--from " + begin() + " is after --to " + end())
                    .withNext("--from " + end() + " --to " + begin());
        }
        if (last != null && last < 1) {
            throw Failure.usage("--last must be at least 1, not " + last).withNext("--last 10");
        }
        if (last != null && (from != null || to != null)) {
            throw Failure.usage("--last cannot be used with --from or --to")
                    .withNext("omit --last");
        }
        if (follow && (to != null || source.directory() != null)) {
            throw Failure.usage("--follow cannot be used with --to or --data-dir")
                    .withNext("omit --follow");
        }
        if (follow && globals().format() == OutputFormat.JSON) {
            throw Failure.usage("--follow cannot be used with -o json").withNext("-o jsonl");
        }
    }

    private long begin() {
        return from == null ? 1 : from;
    }

    private long end() {
        return to == null ? Long.MAX_VALUE : to;
    }

    private long first(LogStatsResult stats) {
        long begin = last == null ? begin() : stats.getLastIndex() - last + 1;
        return Math.max(begin, stats.getFirstIndex());
    }

    /**
     * Prints the entries from {@code first} to {@code end}, and returns the next index to print.
     */
    private long print(
            RemoteLog log, Listing<Row> listing, long first, long end, LogStatsResult stats) {
        long next = first;
        while (next <= end) {
            List<LogEntry> entries = log.read(next);
            List<Row> rows = entries.stream()
                    .filter(entry -> entry.index() <= end)
                    .map(entry -> new Row(entry, entry.index() <= stats.getCommitIndex()))
                    .toList();
            listing.add(rows);
            next += rows.size();
            if (entries.isEmpty()) {
                throw new Failure(ErrorCode.FAILED, log.node() + " no longer has entry " + next)
                        .withNext("raftctl log stats --node " + log.node());
            }
        }
        return next;
    }

    private int showStopped(Path directory) {
        Listing<Row> listing = globals().output().listing(SHAPE);
        Deque<Row> newest = new ArrayDeque<>();
        StoppedNode.Contents contents = StoppedNode.read(directory, entry -> {
            if (entry.index() >= begin() && entry.index() <= end()) {
                newest.add(new Row(entry, null));
            }
            if (last != null && newest.size() > last) {
                newest.remove();
            }
            if (last == null && newest.size() >= BATCH) {
                listing.add(new ArrayList<>(newest));
                newest.clear();
            }
        });
        listing.add(new ArrayList<>(newest));
        listing.end();
        DefectReport.check(globals(), contents);
        return 0;
    }
}
