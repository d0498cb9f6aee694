package io.raftctl.log;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Option;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.TypedTime;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Listing;
import io.raftctl.cli.output.OutputFormat;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.storage.entries.Circumstances;
import io.raftctl.storage.entries.EntryKind;
import io.raftctl.storage.entries.LogDecoder;
import io.raftctl.storage.entries.LogEntry;
import io.raftctl.storage.entries.LogTimes;
import io.raftctl.storage.entries.NodeLog;
import io.raftctl.storage.files.DirectoryLog;
import io.raftctl.storage.files.DirectoryLog.Scope;
import io.raftctl.storage.remote.ClusterLog;
import io.raftctl.storage.remote.RunningLog;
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
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code raftctl log show}: lists the log entries of a running or stopped node. */
sealed class LogShowCommand extends Verb permits LogTailCommand {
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
    private final Option<String> untilText = syntax.text("--until TIME", "end at this time");
    private final Value<List<EntryKind>> types = syntax.option(
                    "--type KIND,...", EntryKind.class, """
            show only these kinds of entries: writes, members (membership changes) or elections. The
            default is all kinds, or only writes if you use --prefix
            """)
            .commaSeparated()
            .repeatable();
    private final Option<String> prefix = syntax.text("--prefix PREFIX", """
            show only the writes that may change keys with this prefix, including lease expiries and
            revocations that deleted such keys. --key PREFIX is also accepted
            """).narrowing();
    private final Value<List<String>> by =
            syntax.text("--by NAME", """
            show only the entries written by the client or session NAME (-o json shows the session
            of each write)
            """).narrowing().repeatable();
    private final Flag values =
            syntax.flag("--values", "show every operation of an entry, with its value");
    private final Flag follow =
            SharedOptions.follow(syntax, "keep printing entries as they are committed");

    private @Nullable TypedTime since;
    private @Nullable TypedTime until;
    private Circumstances circumstances = Circumstances.UNKNOWN;
    private boolean saidThatCallersLack;
    private long unknownEndSaid;

    LogShowCommand() {
        this("""
                List the entries of a log
                The oldest entry comes first. The column WHAT says what each entry changes, and
                LEADER names the leader of its term. The first entry of a term says why the leader
                changed. On a terminal, long writes are shortened to fit. Consecutive lease renewals
                share one line. -o wide shows every entry in full, and adds its type, its size, and
                whether it is committed (unknown for a stopped node).
                The column BY identifies the client by its user name, the name in its certificate,
                or the address from which it connected.
                --from, --to and the filters also cover archived entries (see raftd's --keep-log).
                Unless you name a node, raftctl reads those entries from any node that still has
                them.
                --since and --until use the leader's clock. If that clock was changed, the list
                includes every entry that might be in the time range.
                $ raftctl log show --last 10
                $ raftctl log show --since 15m --prefix app/
                $ raftctl log show --since 1d --type members,elections
                $ raftctl log show --from 100 --to 200 -o jsonl
                $ raftctl log show --node n2 --follow
                $ raftctl log show --data-dir /var/lib/raftd
                """);
    }

    LogShowCommand(String help) {
        super(Effect.READS_CLUSTER, help);
    }

    /** Returns how many entries to show if the options name no range, or null for all. */
    @Nullable
    Integer usualCount() {
        return null;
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
        if (directory == null) {
            try (ClusterProbe probe = new ClusterProbe(globals())) {
                showRunning(probe, source.open(probe));
            }
        } else {
            showStopped(directory);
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
        } else if (sinceText.get() == null) {
            last.inherit(usualCount());
        }
    }

    private boolean folds() {
        return globals().format() == OutputFormat.TABLE && globals().console().isTerminal("STDOUT");
    }

    private void checkOptions() {
        if (begin() < 1 || end() < 1) {
            throw Failure.usage(
                            "invalid index " + Math.min(begin(), end()) + ": the first index is 1")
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
        if (follow.isSet()
                && (to.get() != null || untilText.get() != null || source.directory() != null)) {
            throw Failure.usage("--follow cannot be used with --to, --until or --data-dir")
                    .withNext("omit --follow");
        }
        since = sinceText.get() == null ? null : new TypedTime("--since", sinceText.get());
        until = untilText.get() == null ? null : TypedTime.end("--until", untilText.get(), since);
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
        return prefix.get() != null
                || !by.get().isEmpty()
                || !types.get().isEmpty()
                || until != null;
    }

    private void showStopped(Path directory) {
        Scope scope = looksBack() ? Scope.ARCHIVE : Scope.LOG;
        try (DirectoryLog log = DirectoryLog.open(directory, globals().progress(), scope)) {
            circumstances = LogCircumstances.ofStopped(directory);
            Rows rows = new Rows(last.get());
            long first = list(log, begin(), end(), System::currentTimeMillis, rows);
            finish(rows, first, log.contents().node(), log.oldestFound());
            DefectReport.check(globals(), log.contents());
        }
    }

    private void showRunning(ClusterProbe probe, RunningLog node) {
        LogStatsResult stats = node.stats();
        LiveLog log = new LiveLog(
                node,
                stats.getFirstIndex(),
                follow.isSet() ? stats.getCommitIndex() : stats.getLastIndex(),
                since != null || until != null || looksBack() && begin() < stats.getFirstIndex()
                        ? source.withOlderEntries(globals(), probe)
                        : null);
        String furthest = log.node();
        Status status = node.status();
        circumstances = LogCircumstances.ofRunning(
                probe.client(),
                keyPrefix(),
                _ -> true,
                stats.getCommitIndex(),
                !status.getLeader().isEmpty());
        Rows rows = new Rows(isFiltered() || folds() ? last.get() : null).of(node, stats);
        if (!status.getLeader().isEmpty()) {
            rows.decoder.led(status.getTerm(), status.getLeader());
        }
        if (follow.isSet()) {
            Stream<MemberInfo> members = Stream.concat(
                    status.getVotersList().stream(), status.getLearnersList().stream());
            rows.listing.reserve("LEADER", NameColumn.of(members.map(MemberInfo::getNode)));
        }
        long end = Math.min(log.lastIndex(), end());
        long first = list(log, firstToRead(log, stats), end, () -> source.nowMs(probe), rows);
        globals().progress().giveWay();
        LogFailover failover = new LogFailover(globals(), probe, node);
        while (follow.isSet()) {
            explainGaps(rows);
            globals().pause(INTERVAL);
            if (source.namesNode()) {
                printNews(probe, node, rows, status);
            } else {
                failover.read(current -> printNews(probe, current, rows, status));
            }
            rows.flush();
        }
        finish(rows, first, furthest, log.firstIndex());
    }

    /** Skips the entries that {@code --last} cannot need, which saves fetching them. */
    private long firstToRead(LiveLog log, LogStatsResult stats) {
        Integer count = last.get();
        if (count == null || isFiltered()) {
            return Math.max(log.firstIndex(), begin());
        }
        if (!folds()) {
            return Math.max(log.firstIndex(), stats.getLastIndex() - count + 1);
        }
        for (long span = count; ; span *= 10) {
            long first = Math.max(log.firstIndex(), log.lastIndex() - span + 1);
            if (first == log.firstIndex() || span >= MAX_LOOK_BACK) {
                return first;
            }
            Rows trial = new Rows(count);
            trial.read(log, first, log.lastIndex(), _ -> true);
            if (trial.isFull()) {
                return first;
            }
        }
    }

    /**
     * Prints the entries of a range that match the options, and returns the index at which
     * {@code --since} has made it begin.
     */
    private long list(NodeLog log, long from, long to, LongSupplier clock, Rows rows) {
        long first = from;
        long end = to;
        Predicate<LogEntry> wanted = _ -> true;
        if (since != null || until != null) {
            LogTimes times = new LogTimes(log, from, globals().progress()::show);
            long nowMs = clock.getAsLong();
            long sinceMs = since == null ? Long.MIN_VALUE : since.timeMs(nowMs);
            long untilMs = until == null ? Long.MAX_VALUE : until.timeMs(nowMs);
            if (sinceMs > untilMs) {
                throw Failure.usage(since + " is later than " + until)
                        .withNext("swap the two values");
            }
            first = since == null ? from : firstSince(since, nowMs, times, from);
            long after = until == null ? Long.MAX_VALUE : firstAfter(until, nowMs, times);
            // A directory's uncommitted entries were not searched, so each counts by its time.
            long searched = log.lastIndex();
            boolean beginsLater = first > searched;
            wanted = entry -> entry.index() <= searched
                    || (!beginsLater || entry.timeMs() >= sinceMs) && entry.timeMs() <= untilMs;
            end = after > searched ? to : Math.min(to, after - 1);
        }
        rows.read(log, first, end, wanted);
        rows.catchUp();
        return first;
    }

    /** Returns the earliest entry from {@code first} on that may be as new as {@code start}. */
    private long firstSince(TypedTime start, long nowMs, LogTimes times, long first) {
        start.warnOfZone(globals(), nowMs);
        SortedSet<Long> places = times.firstAfter(start.timeMs(nowMs) - 1);
        if (places.size() > 1) {
            globals()
                    .say("The leader's clock was changed, so " + start + " could mean index "
                            + Phrases.or(places) + "; the list starts at the earliest of these");
        }
        return places.first() == times.firstIndex() ? first : places.first();
    }

    /** Returns the latest entry that may be the first one after {@code end}. */
    private long firstAfter(TypedTime end, long nowMs, LogTimes times) {
        end.warnOfZone(globals(), nowMs);
        return times.firstAfter(end.timeMs(nowMs)).last();
    }

    private byte[] keyPrefix() {
        return Objects.requireNonNullElse(prefix.get(), "").getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Prints the entries that were committed since the last call, and returns whether there were
     * any.
     */
    private boolean printNews(ClusterProbe probe, RunningLog node, Rows rows, Status atFirst) {
        LogStatsResult stats = node.stats();
        if (!atFirst.getCluster().isEmpty()
                && !node.status().getCluster().equals(atFirst.getCluster())) {
            throw new Failure(
                            ErrorCode.MISMATCH,
                            node.node() + " no longer belongs to cluster "
                                    + Uuids.uuid(atFirst.getCluster()))
                    .withNext(Step.run("status"));
        }
        long first = rows.next;
        ClusterLog older = first < stats.getFirstIndex()
                ? new ClusterLog(globals(), probe, List.of(node.node()))
                : null;
        LiveLog log = new LiveLog(node, stats.getFirstIndex(), stats.getCommitIndex(), older);
        rows.of(node, stats).read(log, first, log.lastIndex(), _ -> true);
        return rows.next > first;
    }

    private void finish(Rows rows, long first, @Nullable String node, long oldest) {
        rows.listing.end();
        explainGaps(rows);
        if (looksBack() && begin() < oldest && first <= oldest) {
            globals()
                    .say("The log of " + node + " begins at index " + oldest
                            + "; earlier entries were compacted");
        }
    }

    /** Says once what the search may have missed. Older releases did not always record a caller. */
    private void explainGaps(Rows rows) {
        if (rows.decoder.lastUnknownEnd() > unknownEndSaid) {
            unknownEndSaid = rows.decoder.lastUnknownEnd();
            globals()
                    .warn("Leases that ended at or before index " + unknownEndSaid
                            + " may have deleted matching keys; raftctl can identify those keys"
                            + " only from the key history of a running cluster");
        }
        if (rows.lacksCaller && !by.get().isEmpty() && !saidThatCallersLack) {
            saidThatCallersLack = true;
            globals()
                    .say("Some entries do not record which client wrote them, so --by can match"
                            + " those entries only by session");
        }
    }

    /** Prints rows page by page, or holds back the newest ones until {@link #flush}. */
    private final class Rows {
        private final Listing<LogRow> listing =
                globals().output().listing(LogRow.shape(values.isSet()));
        private final Deque<LogRow> waiting = new ArrayDeque<>();
        private final LogDecoder decoder =
                new LogDecoder(prefix.get() == null ? null : keyPrefix());
        private @Nullable Integer onlyNewest;
        private boolean lacksCaller;
        private boolean dropped;
        private final boolean folds = folds();

        /** The renewals and expiry checks since the last other entry, or null. */
        private @Nullable LogRow run;

        /** The index at which the listing of a running node goes on, also after a failed read. */
        private long next;

        /** The commit index of a running node, or null for a stopped one. */
        private @Nullable Long commitIndex;

        Rows(@Nullable Integer onlyNewest) {
            this.onlyNewest = onlyNewest;
            decoder.explainWith(circumstances);
            if (!types.get().isEmpty()) {
                decoder.only(types.get());
            }
            if (globals().format() == OutputFormat.TABLE && !values.isSet()) {
                int columns = globals().console().columns();
                // Changes of members and leaders are rare, and their names are worth a second line.
                listing.cutTo(row -> row.entry().write() == null ? Integer.MAX_VALUE : columns);
            }
        }

        /** Takes the next rows from a running node. */
        Rows of(RunningLog node, LogStatsResult stats) {
            decoder.lookBackIn(node);
            commitIndex = stats.getCommitIndex();
            return this;
        }

        void read(NodeLog log, long first, long end, Predicate<LogEntry> wanted) {
            next = first;
            log.read(first, end, decoder, entry -> take(entry, wanted), reached -> {
                next = reached;
                endPage();
                if (next <= end && !follow.isSet()) {
                    String text = "Searching entry " + next + " of " + end;
                    globals().progress().showIfSlow(next - first, end - first, text);
                }
            });
        }

        private void take(LogEntry entry, Predicate<LogEntry> wanted) {
            if (wanted.test(entry)) {
                add(new LogRow(entry, commitIndex == null ? null : entry.index() <= commitIndex));
            }
            next = entry.index() + 1;
            // A directory is scanned without pages.
            if (commitIndex == null && waiting.size() >= BATCH) {
                endPage();
            }
        }

        /** Returns whether older entries would not change the rows that are held back. */
        boolean isFull() {
            endRun();
            // The oldest row may be only the end of a run.
            return dropped
                    || Objects.equals(onlyNewest, waiting.size())
                            && !LeaseMaintenance.matches(
                                    waiting.element().entry().description());
        }

        private void add(LogRow row) {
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
