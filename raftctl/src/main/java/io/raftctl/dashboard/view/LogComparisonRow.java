package io.raftctl.dashboard.view;

import io.raftctl.cli.output.Details;
import io.raftctl.cli.output.ShortText;
import io.raftctl.cli.output.Text;
import io.raftctl.dashboard.canvas.CellStyle;
import io.raftctl.dashboard.model.DashboardState;
import io.raftctl.dashboard.model.FetchedLog;
import io.raftctl.dashboard.model.LogPlace;
import io.raftctl.dashboard.model.LogRun;
import io.raftctl.dashboard.model.NodeState;
import io.raftctl.log.EntryValues;
import io.raftctl.log.LeaseMaintenance;
import io.raftctl.log.RecentEntries;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A row in the dashboard's Log view. It compares the entries that the nodes hold at one log index.
 * Two entries match if they have the same term and the same checksum.
 *
 * @param run its last entry is the reference against which each node's entry is compared. The
 *     reference is a committed entry if a node has one. Otherwise it is the leader's entry, or else
 *     the most common entry.
 * @param cells each node's entry, keyed by node id. The map iterates in display order.
 */
record LogComparisonRow(LogRun run, State state, Map<String, NodeEntry> cells) implements ViewItem {
    /** The result of comparing all entries at an index. */
    enum State {
        COMMITTED("committed", CellStyle.PLAIN),
        APPENDED("appended", CellStyle.FAINT),
        /**
         * The entries differ, but at most one version is committed. Replication will resolve this.
         */
        CONFLICT("conflict", CellStyle.WARNING),
        /** Committed entries differ, which violates Raft's safety. */
        DIVERGED("DIVERGED", CellStyle.BAD);

        final String word;
        final CellStyle style;

        State(String word, CellStyle style) {
            this.word = word;
            this.style = style;
        }
    }

    /** The state of one node's log at an index. */
    enum Kind {
        COMMITTED,
        HELD,
        DIFFERS,
        /** The log ends before this index. */
        NONE,
        /** The node's entry was not read. */
        UNKNOWN
    }

    /**
     * One node's entry at this index. {@code line} is null if the entry is absent or was not
     * fetched.
     */
    record NodeEntry(Kind kind, RecentEntries.@Nullable Line line) {}

    /** The fields that decide whether two entries match. */
    private record EntryVersion(long term, int crc) {
        static EntryVersion of(RecentEntries.Line line) {
            return new EntryVersion(line.term(), line.crc());
        }
    }

    /** Returns a row for each index of the tails and for each fork, in ascending order. */
    static List<LogComparisonRow> all(DashboardState dashboard) {
        TreeMap<Long, Map<String, RecentEntries.Line>> indexes = new TreeMap<>();
        List<FetchedLog> logs = logs(dashboard);
        List<LogFork> forks = LogFork.all(LogOutline.all(dashboard));
        forks.forEach(fork -> indexes.put(fork.index(), new LinkedHashMap<>()));
        for (FetchedLog log : logs) {
            for (RecentEntries.Line line : log.tail().lines()) {
                indexes.computeIfAbsent(line.index(), i -> new LinkedHashMap<>())
                        .put(log.node(), line);
            }
        }
        for (FetchedLog log : logs) {
            for (RecentEntries.Line mark : log.tail().marks()) {
                Map<String, RecentEntries.Line> lines = indexes.get(mark.index());
                if (lines != null) {
                    lines.put(log.node(), mark);
                }
            }
        }
        indexes.values().removeIf(Map::isEmpty);
        String leader =
                dashboard.answered() == null ? null : dashboard.answered().leader();
        List<LogComparisonRow> rows = new ArrayList<>();
        indexes.forEach(
                (index, lines) -> rows.add(row(index, lines, logs, leader).with(forks)));
        return rows;
    }

    /**
     * Returns the row of committed entries that were read from only one node. The cells go by each
     * node's commit index, and by the known forks.
     */
    static LogComparisonRow committed(LogRun run, List<LogOutline> logs, List<LogFork> forks) {
        Map<String, NodeEntry> cells = new LinkedHashMap<>();
        for (LogOutline log : logs) {
            Kind kind = !log.isMember()
                    ? Kind.UNKNOWN
                    : run.lastIndex() <= log.commit()
                            ? Kind.COMMITTED
                            : run.lastIndex() > log.last() ? Kind.NONE : Kind.UNKNOWN;
            cells.put(log.node().name(), new NodeEntry(kind, null));
        }
        return new LogComparisonRow(run, State.COMMITTED, cells).with(forks);
    }

    long index() {
        return run.lastIndex();
    }

    RecentEntries.Line entry() {
        return run.last();
    }

    String summary() {
        return run.count() == 1
                ? entry().summary()
                : LeaseMaintenance.describe(run.count()) + ", from " + run.firstIndex();
    }

    /**
     * Returns the entry's caller. A run of lease maintenance may have several, and so names none.
     */
    @Nullable
    String by() {
        return run.count() == 1 ? entry().by() : null;
    }

    /** Marks the entries on a fork as different, even if only one side's entry was read. */
    private LogComparisonRow with(List<LogFork> forks) {
        if (isFork() || forks.isEmpty()) {
            return this;
        }
        Map<String, NodeEntry> marked = new LinkedHashMap<>(cells);
        marked.replaceAll(
                (node, cell) -> forks.stream().anyMatch(fork -> fork.covers(node, index()))
                        ? new NodeEntry(Kind.DIFFERS, cell.line())
                        : cell);
        return marked.equals(cells) ? this : new LogComparisonRow(run, State.CONFLICT, marked);
    }

    boolean isFork() {
        return state == State.CONFLICT || state == State.DIVERGED;
    }

    /**
     * Returns the logs that the latest poll fetched, in the order in which the nodes are displayed.
     */
    private static List<FetchedLog> logs(DashboardState dashboard) {
        Map<String, FetchedLog> logs = new LinkedHashMap<>();
        for (NodeState node : dashboard.nodes()) {
            FetchedLog log = dashboard.logs().get(node.name());
            if (log != null
                    && node.isLive()
                    && Objects.equals(dashboard.polledMs(), log.seenMs())) {
                logs.put(node.name(), log);
            }
        }
        return List.copyOf(logs.values());
    }

    private static LogComparisonRow row(
            long index,
            Map<String, RecentEntries.Line> lines,
            List<FetchedLog> logs,
            @Nullable String leader) {
        Map<EntryVersion, Integer> counts = new LinkedHashMap<>();
        List<RecentEntries.Line> committed = new ArrayList<>();
        for (FetchedLog log : logs) {
            RecentEntries.Line line = lines.get(log.node());
            if (line != null) {
                counts.merge(EntryVersion.of(line), 1, Integer::sum);
                if (index <= log.tail().commitIndex()) {
                    committed.add(line);
                }
            }
        }
        RecentEntries.Line entry =
                committed.isEmpty() ? leading(lines, counts, leader) : committed.getFirst();
        Map<String, NodeEntry> cells = new LinkedHashMap<>();
        for (FetchedLog log : logs) {
            cells.put(log.node(), nodeEntry(index, log, lines.get(log.node()), entry));
        }
        long committedVersions =
                committed.stream().map(EntryVersion::of).distinct().count();
        return new LogComparisonRow(
                new LogRun(entry), state(committedVersions, counts.size()), cells);
    }

    private static RecentEntries.Line leading(
            Map<String, RecentEntries.Line> lines,
            Map<EntryVersion, Integer> counts,
            @Nullable String leader) {
        RecentEntries.Line best = lines.get(leader);
        if (best == null) {
            for (RecentEntries.Line line : lines.values()) {
                if (best == null
                        || counts.getOrDefault(EntryVersion.of(line), 0)
                                > counts.getOrDefault(EntryVersion.of(best), 0)) {
                    best = line;
                }
            }
        }
        return Objects.requireNonNull(best, "no log has an entry here");
    }

    private static NodeEntry nodeEntry(
            long index,
            FetchedLog log,
            RecentEntries.@Nullable Line line,
            RecentEntries.Line entry) {
        if (line != null) {
            boolean same = EntryVersion.of(line).equals(EntryVersion.of(entry));
            boolean known = index <= log.tail().commitIndex();
            return new NodeEntry(!same ? Kind.DIFFERS : known ? Kind.COMMITTED : Kind.HELD, line);
        }
        List<RecentEntries.Line> all = log.tail().lines();
        boolean before = !all.isEmpty() && index < all.getFirst().index();
        return new NodeEntry(before ? Kind.UNKNOWN : Kind.NONE, null);
    }

    private static State state(long committedVersions, int versions) {
        if (committedVersions > 1) {
            return State.DIVERGED;
        }
        if (versions > 1) {
            return State.CONFLICT;
        }
        return committedVersions == 1 ? State.COMMITTED : State.APPENDED;
    }

    @Override
    public String key() {
        return String.valueOf(index());
    }

    @Override
    public String text() {
        return LogRun.text(index(), entry().term(), entry().type(), by(), what());
    }

    /** Returns the summary, after a warning if the nodes disagree. */
    String what() {
        return (isFork() ? state.word + ": " : "") + ShortText.orNone(summary());
    }

    @Override
    public LogPlace place(DashboardState dashboard) {
        return new LogPlace.Index(index());
    }

    @Override
    public Details details() {
        RecentEntries.Line entry = entry();
        Details.Builder all = new Details.Builder("Log entry " + index())
                .put("index", index())
                .put("state", state.word)
                .put("term", entry.term())
                .put("type", entry.type())
                .put("size", entry.sizeBytes() + " bytes")
                .put("time", Text.time(entry.timeMs()))
                .put("by", by())
                .put("what", summary())
                .put("checksum", HexFormat.of().toHexDigits(entry.crc()));
        cells.forEach((node, nodeEntry) -> all.put("on " + node, words(nodeEntry)));
        addValues(all);
        return all.build();
    }

    private void addValues(Details.Builder all) {
        EntryValues written = entry().values();
        if (written == null) {
            if (entry().type().equals("command")) {
                all.put("value", "recordings omit values");
            }
            return;
        }
        for (EntryValues.Value value : written.values()) {
            all.put(value.isElse() ? "else key" : "key", value.key())
                    .putLines("value", ValueLines.of(value.start(), value.bytes()));
        }
        if (!written.isComplete()) {
            all.put("in full", "raftctl log show --values --from " + index() + " --to " + index());
        }
    }

    private static String words(NodeEntry nodeEntry) {
        RecentEntries.Line line = nodeEntry.line();
        return switch (nodeEntry.kind()) {
            case COMMITTED -> (line == null ? "" : "stored and ") + "known to be committed";
            case HELD -> "stored, not yet known to be committed";
            case NONE -> "not there yet";
            case UNKNOWN -> "not read";
            case DIFFERS ->
                line == null
                        ? "differs"
                        : "differs: term " + line.term() + ", " + line.type() + ", "
                                + line.sizeBytes() + " bytes, " + line.summary();
        };
    }
}
