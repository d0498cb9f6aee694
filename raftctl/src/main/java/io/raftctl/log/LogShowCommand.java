package io.raftctl.log;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Option;
import io.raftctl.cli.ProgressReporter;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.TypedTime;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.ClusterLog;
import io.raftctl.offline.LogDecoder;
import io.raftctl.offline.LogEntry;
import io.raftctl.offline.LogTimes;
import io.raftctl.offline.StoppedArchive;
import io.raftctl.offline.StoppedNode;
import io.raftctl.output.Listing;
import io.raftctl.output.OutputFormat;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.LogStatsResult;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Status;
import io.raftd.text.NameColumn;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code raftctl log show}: lists the log entries of a running or stopped node. */
final class LogShowCommand extends Verb {
    private static final int BATCH = 500;

    /** How far back {@code --last} looks for rows, when runs of renewals are folded. */
    private static final long MAX_LOOK_BACK = 100_000;

    private static final Duration INTERVAL = Duration.ofMillis(200);
    private final LogSourceOptions source = new LogSourceOptions(syntax);
    private final Option<Long> from = syntax.number("--from INDEX", "the first index to show");
    private final Option<Long> to = syntax.number("--to INDEX", "the last index to show");
    private final Option<Integer> last =
            SharedOptions.last(syntax, "show only the newest N entries");
    private final Option<String> sinceText = syntax.text("--since TIME", """
            start at this time (UTC), such as 10:41, or 15m for 15 minutes ago
            """);
    private final Option<String> prefix = syntax.text("--prefix PREFIX", """
            show only the entries that may change a key with this prefix; the end of a lease does
            not count. --key PREFIX works too, unless PREFIX is a file
            """).narrowing();
    private final Value<List<String>> by =
            syntax.text("--by NAME", """
            show only the entries of this caller, or of this session (see -o json)
            """).narrowing().repeatable();
    private final Flag values =
            syntax.flag("--values", "show every operation of an entry, with its value");
    private final Flag follow =
            SharedOptions.follow(syntax, "keep printing entries as they are committed");

    private @Nullable TypedTime since;
    private boolean saidThatCallersLack;

    /** Supplies the entries before a running node's log, if the options ask for them. */
    private @Nullable ClusterLog older;

    LogShowCommand() {
        super(Effect.READS_CLUSTER, """
                List the entries of a log
                The oldest entry comes first. The column WHAT says what each entry changes, and
                LEADER who led its term. On a terminal, long writes are cut to fit. Runs of lease
                renewals take one line. -o wide cuts and folds nothing, and adds the type, size and
                time of each entry.
                The column BY names the caller: its user, the name in its certificate, or the
                address from which it connected.
                For a stopped node, the column COMMITTED shows '-', which means unknown.
                --from, --to, --since, --prefix and --by also search the entries that nodes keep
                because of raftd's --keep-log. Unless you name a node, they come from whichever node
                still has them.
                --since goes by the leader's clock. If that clock was changed, the list starts at
                the earliest entry that may be meant.
                $ raftctl log show --last 10
                $ raftctl log show --since 15m --prefix app/
                $ raftctl log show --from 100 --to 200 -o jsonl
                $ raftctl log show --node n2 --follow
                $ raftctl log show --data-dir /var/lib/raftd
                """);
    }

    @Override
    protected void run() {
        String key = prefix.get() == null ? globals().connection().tls().takeStoreKey() : null;
        if (key != null) {
            prefix.set(key);
        }
        completeRange();
        checkOptions();
        Path directory = source.directory();
        if (directory != null) {
            showStopped(directory);
            return;
        }
        try (RemoteLog log = source.open(globals())) {
            showRunning(log);
        }
    }

    /** A bare number is an index. */
    private void completeRange() {
        if (from.get() != null || to.get() != null || last.get() != null) {
            return;
        }
        Long number = source.takeNumber(globals());
        if (number != null) {
            from.set(number);
            to.set(follow.isSet() ? null : number);
        }
    }

    private boolean folds() {
        return globals().format() == OutputFormat.TABLE && globals().console().isTerminal("STDOUT");
    }

    /** Returns an index from which the log has this many rows when it is folded, if it has. */
    private long firstOfRows(
            int count, RemoteLog log, long oldest, long end, LogStatsResult stats) {
        for (long span = count; ; span *= 10) {
            long first = Math.max(oldest, end - span + 1);
            Rows trial = new Rows(count);
            trial.next = first;
            print(log, trial, end, stats);
            trial.endRun();
            // The oldest row may be only the end of a run.
            if (first == oldest
                    || span >= MAX_LOOK_BACK
                    || trial.dropped
                    || trial.waiting.size() == count
                            && !LeaseMaintenance.matches(
                                    trial.waiting.element().entry().description())) {
                return first;
            }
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
        if (last.get() != null && (from.get() != null || to.get() != null)) {
            throw Failure.usage("--last cannot be used with --from or --to")
                    .withNext("omit --last");
        }
        if (follow.isSet() && (to.get() != null || source.directory() != null)) {
            throw Failure.usage("--follow cannot be used with --to or --data-dir")
                    .withNext("omit --follow");
        }
        since = sinceText.get() == null ? null : new TypedTime("--since", sinceText.get());
        if (follow.isSet() && globals().format() == OutputFormat.JSON) {
            throw Failure.usage("--follow cannot be used with -o json").withNext("-o jsonl");
        }
    }

    private long begin() {
        return from.get() == null ? 1 : from.get();
    }

    private long end() {
        return to.get() == null ? Long.MAX_VALUE : to.get();
    }

    /** Returns whether the options ask for entries that the node may have compacted away. */
    private boolean looksBack() {
        return from.get() != null || to.get() != null || isSearch();
    }

    private boolean isSearch() {
        return since != null || isFiltered();
    }

    private boolean isFiltered() {
        return prefix.get() != null || !by.get().isEmpty();
    }

    private void showRunning(RemoteLog log) {
        LogStatsResult stats = log.stats();
        long oldest = stats.getFirstIndex();
        String furthest = log.node();
        if (since != null || looksBack() && begin() < oldest) {
            older = source.withOlderEntries(globals(), log);
            if (older.firstIndex() < oldest) {
                oldest = older.firstIndex();
                furthest = older.furthest().node();
            }
        }
        long end = follow.isSet() ? stats.getCommitIndex() : Math.min(stats.getLastIndex(), end());
        long first = Math.max(
                oldest,
                last.get() == null || isFiltered()
                        ? begin()
                        : stats.getLastIndex() - last.get() + 1);
        if (last.get() != null && !isFiltered() && folds()) {
            first = firstOfRows(last.get(), log, oldest, end, stats);
        }
        if (since != null) {
            LogTimes times = times(log, first, stats);
            first = firstSince(since, source.nowMs(log), times, first);
        }
        Rows rows = new Rows(isFiltered() || folds() ? last.get() : null);
        Status status = log.status();
        if (!status.getLeader().isEmpty()) {
            rows.decoder.led(status.getTerm(), status.getLeader());
        }
        if (follow.isSet()) {
            Stream<MemberInfo> members = Stream.concat(
                    status.getVotersList().stream(), status.getLearnersList().stream());
            rows.listing.reserve("LEADER", NameColumn.of(members.map(MemberInfo::getNode)));
        }
        rows.next = first;
        print(log, rows, end, stats);
        rows.catchUp();
        explainMissingCallers(rows);
        LogFailover failover = new LogFailover(globals(), log);
        while (follow.isSet()) {
            globals().pause(INTERVAL);
            if (source.namesNode()) {
                printNews(log, rows, status);
            } else {
                failover.read(current -> printNews(current, rows, status));
            }
            rows.flush();
            explainMissingCallers(rows);
        }
        rows.listing.end();
        if (since == null || first == oldest) {
            sayWhereItBegins(furthest, oldest);
        }
    }

    /** Explains writes without a caller, once. Older releases did not always record one. */
    private void explainMissingCallers(Rows rows) {
        if (!rows.lacksCaller || saidThatCallersLack) {
            return;
        }
        saidThatCallersLack = true;
        if (!by.get().isEmpty()) {
            globals().say("Some entries name no caller, so --by finds them only by their session");
        }
    }

    private LogTimes times(RemoteLog log, long first, LogStatsResult stats) {
        try (ProgressReporter progress = globals().progress()) {
            return new LogTimes(
                    (index, maxBytes) -> records(log, index, maxBytes, stats),
                    first,
                    follow.isSet() ? stats.getCommitIndex() : stats.getLastIndex(),
                    Objects.requireNonNull(older).clockRuns(progress),
                    progress::show);
        }
    }

    /** Returns the earliest entry from {@code first} on that may be as new as {@code start}. */
    private long firstSince(TypedTime start, long nowMs, LogTimes times, long first) {
        start.warnOfZone(globals(), nowMs);
        SortedSet<Long> places = times.firstAfter(start.timeMs(nowMs) - 1);
        if (places.size() > 1) {
            globals()
                    .say("The leader's clock was changed, so " + start + " may begin at index "
                            + Phrases.or(places) + "; this list begins at the first");
        }
        return places.first() == times.firstIndex() ? first : places.first();
    }

    /**
     * Prints the entries that were committed since the last call, and returns whether there were
     * any.
     */
    private boolean printNews(RemoteLog log, Rows rows, Status atFirst) {
        LogStatsResult stats = log.stats();
        if (!atFirst.getCluster().isEmpty()
                && !log.status().getCluster().equals(atFirst.getCluster())) {
            throw new Failure(
                            ErrorCode.MISMATCH,
                            log.node() + " no longer belongs to cluster "
                                    + Uuids.uuid(atFirst.getCluster()))
                    .withNext(Step.run("status"));
        }
        long first = rows.next;
        if (first < stats.getFirstIndex()) {
            older = new ClusterLog(globals(), log.probe(), List.of(log.node()));
        }
        print(log, rows, stats.getCommitIndex(), stats);
        return rows.next > first;
    }

    /** Prints the entries from {@code rows.next} to {@code end}. */
    private void print(RemoteLog log, Rows rows, long end, LogStatsResult stats) {
        long first = rows.next;
        while (rows.next <= end) {
            byte[] records = records(log, rows.next, RemoteLog.PAGE_BYTES, stats);
            long after = rows.decoder.read(records, rows.next, log.past(), entry -> {
                if (entry.index() <= end) {
                    rows.add(new LogRow(entry, entry.index() <= stats.getCommitIndex()));
                    rows.next = entry.index() + 1;
                }
            });
            rows.next = Math.min(after, end + 1);
            rows.endPage();
            if (rows.next <= end && !follow.isSet()) {
                globals()
                        .delayedProgress()
                        .show(
                                rows.next - first,
                                end - first,
                                "Searching entry " + rows.next + " of " + end);
            }
        }
    }

    private byte[] records(RemoteLog log, long from, int maxBytes, LogStatsResult stats) {
        if (older != null && from < stats.getFirstIndex()) {
            return older.records(from, maxBytes);
        }
        byte[] records = log.records(from, maxBytes);
        if (records.length == 0) {
            throw new Failure(ErrorCode.FAILED, log.node() + " no longer has entry " + from)
                    .withNext(Step.run("log", "stats", "--node", log.node()));
        }
        return records;
    }

    private void sayWhereItBegins(@Nullable String node, long oldest) {
        if (looksBack() && begin() < oldest) {
            globals()
                    .say("The log of " + node + " begins at index " + oldest
                            + "; earlier entries were compacted");
        }
    }

    private void showStopped(Path directory) {
        Rows rows = new Rows(last.get());
        Start start =
                since == null ? new Start(begin(), Long.MAX_VALUE, 0) : start(directory, since);
        Consumer<LogEntry> show = entry -> {
            if (start.includes(entry) && entry.index() <= end()) {
                rows.add(new LogRow(entry, null));
            }
            if (rows.waiting.size() >= BATCH) {
                rows.endPage();
            }
        };
        long oldest = looksBack() && StoppedArchive.exists(directory)
                ? showArchived(directory, start.index, rows.decoder, show)
                : Long.MAX_VALUE;
        StoppedNode.Contents contents =
                StoppedNode.read(directory, globals().delayedProgress(), rows.decoder, show);
        rows.catchUp();
        rows.listing.end();
        explainMissingCallers(rows);
        if (start.index == begin()) {
            sayWhereItBegins(contents.node(), Math.min(oldest, contents.firstIndex()));
        }
        DefectReport.check(globals(), contents);
    }

    /**
     * Where the list of a stopped node begins. Only its committed entries are searched. If they all
     * precede {@code timeMs}, each later one counts by its own time.
     */
    private record Start(long index, long committed, long timeMs) {
        boolean includes(LogEntry entry) {
            return entry.index() >= index && (index <= committed || entry.timeMs() >= timeMs);
        }
    }

    private Start start(Path directory, TypedTime time) {
        long nowMs = System.currentTimeMillis();
        try (StoppedArchive archive = StoppedArchive.open(directory, globals().delayedProgress());
                ProgressReporter progress = globals().progress()) {
            return new Start(
                    firstSince(time, nowMs, archive.times(begin(), progress::show), begin()),
                    archive.retained().getLastIndex(),
                    time.timeMs(nowMs));
        }
    }

    /** Passes on the entries that precede a stopped node's log, and returns the oldest index. */
    private long showArchived(
            Path directory, long first, LogDecoder decoder, Consumer<LogEntry> show) {
        try (StoppedArchive archive = StoppedArchive.open(directory, globals().delayedProgress())) {
            long oldest = archive.retained().getFirstIndex();
            LogDecoder.Past past = archive.past();
            for (long next = Math.max(oldest, first);
                    next < archive.logStart() && next <= end(); ) {
                next = decoder.read(archive.records(next), next, past, show);
            }
            if (end() >= archive.logStart()) {
                decoder.continueAfter(archive.logStart() - 1, past);
            }
            return oldest;
        }
    }

    /** Prints rows page by page, or holds back the newest ones until {@link #flush}. */
    private final class Rows {
        private final Listing<LogRow> listing =
                globals().output().listing(LogRow.shape(isSearch(), values.isSet()));
        private final Deque<LogRow> waiting = new ArrayDeque<>();
        private final LogDecoder decoder = new LogDecoder(
                prefix.get() == null ? null : prefix.get().getBytes(StandardCharsets.UTF_8));
        private @Nullable Integer onlyNewest;
        private boolean lacksCaller;
        private boolean dropped;
        private final boolean folds = folds();

        /** The renewals and expiry checks since the last other entry, or null. */
        private @Nullable LogRow run;

        /** The index at which the listing of a running node goes on, also after a failed read. */
        private long next;

        Rows(@Nullable Integer onlyNewest) {
            this.onlyNewest = onlyNewest;
            if (globals().format() == OutputFormat.TABLE && !values.isSet()) {
                int columns = globals().console().columns();
                // Changes of members and leaders are rare, and their names are worth a second line.
                listing.cutTo(row -> row.entry().write() == null ? Integer.MAX_VALUE : columns);
            }
        }

        void add(LogRow row) {
            LogEntry.Write write = row.entry().write();
            lacksCaller |=
                    write != null && write.by() == null && !write.operations().isEmpty();
            if (!row.entry().isByAnyOf(by.get())) {
                return;
            }
            if (run != null && run.continuesWith(row)) {
                run = run.extended();
                return;
            }
            endRun();
            if (folds && LeaseMaintenance.matches(row.entry().description())) {
                run = row;
            } else {
                hold(row);
            }
        }

        private void endRun() {
            if (run != null) {
                hold(run);
                run = null;
            }
        }

        private void hold(LogRow row) {
            waiting.add(row);
            if (onlyNewest != null && waiting.size() > onlyNewest) {
                waiting.remove();
                dropped = true;
            }
        }

        /** Ends the rows that exist now. While more are followed, a run waits for its end. */
        void catchUp() {
            endRun();
            flush();
        }

        void endPage() {
            if (onlyNewest == null) {
                flush();
            }
        }

        void flush() {
            onlyNewest = null;
            if (!waiting.isEmpty()) {
                listing.add(new ArrayList<>(waiting));
                waiting.clear();
            }
        }
    }
}
