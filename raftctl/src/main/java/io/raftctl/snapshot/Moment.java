package io.raftctl.snapshot;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.output.Text;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ArchiveListed;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.text.InvalidInputException;
import io.raftd.text.Step;
import io.raftd.units.Times;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The options {@code --before} and {@code --at}, which name the moment that a backup shows. */
final class Moment {
    private @Nullable Long before;
    private @Nullable String at;
    private long untilMs = Long.MAX_VALUE;

    void describe(Syntax syntax) {
        syntax.option("--before")
                .label("INDEX")
                .about("save the keys as they were just before this entry of 'raftctl log show'")
                .takes(Long.class, value -> before = value);
        syntax.option("--at")
                .label("TIME")
                .about("save the keys as they were at this time (UTC), such as 10:41, -15m or"
                        + " 2026-01-31T12:00:00Z")
                .takes(String.class, value -> at = value);
    }

    /** Checks the options. Call this before any other method. */
    void check(Instant now) {
        if (before != null && at != null) {
            throw Failure.usage("--before and --at both name a moment")
                    .withNext("omit one of them");
        }
        if (before != null && before < 2) {
            throw Failure.usage("no state comes before entry " + before)
                    .withNext(Step.of("find the index with:")
                            .command("log", "show", "--since", "15m"));
        }
        if (at != null) {
            try {
                untilMs = Times.parseStart(at, now).toEpochMilli();
            } catch (InvalidInputException e) {
                throw e.at("--at");
            }
            if (untilMs > now.toEpochMilli()) {
                throw Failure.usage("--at '" + at + "' is in the future")
                        .withNext("times are UTC unless they have an offset; it is now "
                                + clock(now.toEpochMilli()));
            }
        }
    }

    boolean isPast() {
        return before != null || at != null;
    }

    long untilMs() {
        return untilMs;
    }

    /** Returns the last entry that may count. Fails if the node lacks it. */
    long lastIndex(String node, ArchiveListed reach) {
        if (before != null && before - 1 > reach.getLastIndex()) {
            throw new Failure(
                            ErrorCode.NOT_FOUND,
                            node + " knows of committed entries only up to index "
                                    + reach.getLastIndex() + ", not " + (before - 1))
                    .withNext(Step.of("check the index with:")
                            .command("log", "show", "--last", "10"));
        }
        return before == null ? reach.getLastIndex() : before - 1;
    }

    /** Returns the newest base that is not after this moment, or null if there is none. */
    @Nullable
    SnapshotInfo base(ArchiveListed reach) {
        SnapshotInfo newest = null;
        for (SnapshotInfo base : reach.getBasesList()) {
            if (base.getWallTimeMs() <= untilMs && (before == null || base.getIndex() < before)) {
                newest = base;
            }
        }
        return newest;
    }

    /**
     * Returns the failure for a moment without a {@link #base}. It offers the earliest moment, but
     * does not take it, because that one may already include the mistake.
     */
    Failure outOfReach(String node, ArchiveListed reach) {
        if (reach.getBasesCount() == 0) {
            return new Failure(ErrorCode.NOT_FOUND, node + " has no state to start from")
                    .withNext("save from another node");
        }
        SnapshotInfo earliest = reach.getBases(0);
        long index = Math.max(1, earliest.getIndex());
        return new Failure(
                        ErrorCode.NOT_FOUND,
                        (before == null ? clock(untilMs) : "index " + (before - 1))
                                + " is out of reach")
                .withDetails(List.of(node + " reaches back to index " + index + " ("
                        + clock(earliest.getWallTimeMs()) + ")"))
                .withNext(
                        "for that earliest moment, give --before " + (index + 1),
                        "or use an older backup; raftd's --keep-log sets the reach");
    }

    static String clock(long timeMs) {
        return Text.clock(timeMs, System.currentTimeMillis());
    }
}
