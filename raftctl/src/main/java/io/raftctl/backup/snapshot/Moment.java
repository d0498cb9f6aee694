package io.raftctl.backup.snapshot;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Option;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.TypedTime;
import io.raftctl.cli.output.Text;
import io.raftctl.storage.entries.LogTimes;
import io.raftctl.storage.past.PastState;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ArchiveListed;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.text.Step;
import java.util.List;
import java.util.SortedSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The options {@code --before} and {@code --at}, which name the moment that a backup shows. */
final class Moment {
    private static final int MAX_READINGS = 10;

    private final Option<Long> before;
    private final Option<String> atText;
    private @Nullable TypedTime at;
    private long atMs;

    Moment(Syntax syntax) {
        before = syntax.number("--before INDEX", """
                save the keys as they were just before this log index (see 'raftctl log show')
                """);
        atText = syntax.text("--at TIME", """
                save the keys as they were at this time, such as 10:41 (UTC), 19:41+09:00, -15m or
                2026-01-31T12:00:00Z. The time refers to the leader's clock
                """);
    }

    /** Checks the options. Call this before any other method. */
    void check() {
        if (before.get() != null && atText.get() != null) {
            throw Failure.usage("--before cannot be used with --at").withNext("omit one of them");
        }
        if (before.get() != null && before.get() < 2) {
            throw Failure.usage("there is no state to save before entry " + before.get())
                    .withNext(Step.of("find the index with:")
                            .command("log", "show", "--since", "15m"));
        }
        at = atText.get() == null ? null : new TypedTime("--at", atText.get());
    }

    boolean isPast() {
        return before.get() != null || at != null;
    }

    /** Settles what {@code --at} means, given the time by the leader's clock. */
    void setNow(Globals globals, long nowMs) {
        if (at == null) {
            return;
        }
        atMs = at.timeMs(nowMs);
        if (atMs > nowMs) {
            Failure future = Failure.usage(at + " is in the future")
                    .withNext(
                            "times are UTC unless they have an offset; it is now " + clock(nowMs));
            String local = at.localAdvice(globals, nowMs);
            throw local == null ? future : future.then(Step.of(local));
        }
        at.sayMoment(globals, nowMs);
    }

    /**
     * Returns the index of the last entry up to this moment.
     *
     * @param node the node that reaches back furthest, whose reach is {@code retained}
     * @param lastIndex the newest committed entry
     */
    long index(String node, ArchiveListed retained, long lastIndex, Supplier<LogTimes> times) {
        if (at != null) {
            return indexAt(node, retained, lastIndex, times.get());
        }
        if (before.get() != null && before.get() - 1 > lastIndex) {
            throw new Failure(
                            ErrorCode.NOT_FOUND,
                            "the backup needs the log up to index " + (before.get() - 1) + ", but "
                                    + node + " has committed only up to index " + lastIndex)
                    .withNext(Step.of("check the index with:")
                            .command("log", "show", "--last", "10"));
        }
        return before.get() == null ? lastIndex : before.get() - 1;
    }

    private long indexAt(String node, ArchiveListed retained, long lastIndex, LogTimes times) {
        SortedSet<Long> places = times.firstAfter(atMs);
        if (places.size() > 1) {
            throw ambiguous(places, lastIndex, times);
        }
        long index = places.first() - 1;
        SnapshotInfo base = PastState.base(retained, index);
        // Of an entry before those that were searched, only a snapshot can tell the time.
        boolean known = index >= times.firstIndex()
                || base != null && base.getIndex() == index && base.getWallTimeMs() <= atMs;
        if (base == null || !known) {
            throw PastState.outOfReach(clock(atMs), node, retained);
        }
        return Math.min(index, lastIndex);
    }

    private Failure ambiguous(SortedSet<Long> places, long lastIndex, LogTimes times) {
        List<String> readings = places.stream()
                .limit(MAX_READINGS)
                .map(index -> "one possibility is --before " + index + ", "
                        + (index > lastIndex
                                ? "the end of the log"
                                : "an entry written at " + clock(times.timeMs(index))))
                .toList();
        return new Failure(
                        ErrorCode.REFUSED,
                        "the leader's clock was changed, so " + clock(atMs) + " matches "
                                + places.size() + " places in the log")
                .withDetails(readings)
                .withNext(
                        Step.of("find the index of the first unwanted write with:")
                                .command("log", "show", "--from", places.first(), "-o", "wide"),
                        Step.of("then use --before INDEX in place of --at"));
    }

    static String clock(long timeMs) {
        return Text.clock(timeMs, System.currentTimeMillis());
    }
}
