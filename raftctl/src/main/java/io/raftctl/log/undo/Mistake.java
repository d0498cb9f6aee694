package io.raftctl.log.undo;

import io.raftctl.cli.Failure;
import io.raftctl.cli.ProgressReporter;
import io.raftctl.storage.entries.LogDecoder;
import io.raftctl.storage.entries.LogEntry;
import io.raftctl.storage.entries.NodeLog;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.util.BitSet;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The log entries to undo: all writes in a range, or only those of some callers. */
final class Mistake {

    private final IndexRange range;
    private final BitSet selected = new BitSet();
    private final SortedSet<String> callers = new TreeSet<>();
    private final SortedSet<String> others = new TreeSet<>();
    private @Nullable LogEntry first;
    private boolean hasExpiry;

    /** The last entry that writes keys, is not selected and names no caller, or 0. */
    private long lastUnnamed;

    private boolean hasRestore;
    private @Nullable Long original;

    private Mistake(IndexRange range) {
        this.range = range;
    }

    /**
     * Reads the entries. Fails if they are not all there, if none is by one of the callers, or if
     * one may be but does not say.
     */
    static Mistake read(NodeLog log, IndexRange range, List<String> by, ProgressReporter progress) {
        if (range.to() > log.lastIndex()) {
            throw new Failure(
                            ErrorCode.NOT_FOUND,
                            "there is no entry " + range.to() + ": the last committed one is "
                                    + log.lastIndex())
                    .withNext(Step.run("log", "show", "--last", "10"));
        }
        Mistake mistake = new Mistake(range);
        log.read(
                range.from(),
                range.to(),
                new LogDecoder(null),
                entry -> mistake.add(entry, by),
                next -> {
                    Failure.checkInterrupted();
                    if (next <= range.to()) {
                        progress.show(
                                next - range.from(),
                                range.to() - range.from(),
                                "Reading entry " + next);
                    }
                });
        if (mistake.first == null && !by.isEmpty()) {
            throw new Failure(
                            ErrorCode.NOT_FOUND,
                            "no entry in " + range + " was written by " + Phrases.or(by))
                    .withDetails(List.of(
                            mistake.others.isEmpty()
                                    ? "no client names were recorded for these entries"
                                    : "these entries were written by "
                                            + Phrases.and(mistake.others.stream()
                                                    .limit(10)
                                                    .toList())))
                    .withNext(Step.run(
                            "log", "show", "--from", "" + range.from(), "--to", "" + range.to()));
        }
        if (mistake.lastUnnamed > 0 && !by.stream().allMatch(Mistake::isSession)) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            "entry " + mistake.lastUnnamed
                                    + " has no recorded client name, so --by might miss it")
                    .withDetails(List.of("it was written by an older release"))
                    .withNext("omit --by, or begin the range after entry " + mistake.lastUnnamed);
        }
        return mistake;
    }

    /**
     * Returns whether a value of --by is the start of a session's id, which every entry records.
     */
    private static boolean isSession(String name) {
        return name.matches("\\p{XDigit}{8}(-[\\p{XDigit}-]*)?");
    }

    private void add(LogEntry entry, List<String> by) {
        if (entry.write() == null) {
            return;
        }
        if (entry.write().isExpiry()) {
            hasExpiry = true;
            return;
        }
        hasRestore |= entry.write().operations().stream().anyMatch(op -> op.op().equals("restore"));
        boolean chosen = entry.isByAnyOf(by);
        if (chosen) {
            selected.set(Math.toIntExact(entry.index() - range.from()));
            first = first == null ? entry : first;
        }
        if (entry.by() != null) {
            (chosen ? callers : others).add(entry.by());
        } else if (!chosen && !entry.write().operations().isEmpty()) {
            lastUnnamed = entry.index();
        }
    }

    IndexRange range() {
        return range;
    }

    boolean includes(long index) {
        return index >= range.from()
                && index <= range.to()
                && selected.get((int) (index - range.from()));
    }

    /**
     * Searches for the earlier entry that the mistake repeats, if the mistake is a single entry.
     */
    void findOriginal(NodeLog log) {
        if (first != null && range.from() == range.to()) {
            original = Retries.original(log, first);
        }
    }

    /** Describes what the entries did, for a mistake that has no change to reverse. */
    String withoutEffect() {
        if (hasRestore) {
            return "only staged keys for a restore; undo the later entry that commits the restore";
        }
        if (original != null) {
            return "was only a retry of entry " + original + "; undo the original entry instead";
        }
        return hasExpiry
                ? "recorded lease expirations, which cannot be undone"
                : "did not change any matching key";
    }

    SortedSet<String> callers() {
        return callers;
    }

    /** Returns when the first selected entry was written, or null if none is selected. */
    @Nullable
    Long timeMs() {
        return first == null ? null : first.timeMs();
    }
}
