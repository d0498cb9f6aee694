package io.raftctl.members;

import io.raftctl.cli.Deadline;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Job;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.TransferWatch;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ChangeMembers.Name;
import io.raftd.protocol.wire.LogStats;
import io.raftd.protocol.wire.LogStatsResult;
import io.raftd.protocol.wire.Request;
import io.raftd.quorum.Fitness;
import io.raftd.text.Phrases;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Waits until a learner has nearly all of the leader's log, and shows the learner's progress. */
final class CatchUp {

    private static final Request LOG_STATS =
            Request.newBuilder().setLogStats(LogStats.getDefaultInstance()).build();
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final long WINDOW = TimeUnit.SECONDS.toNanos(10);

    private final Globals globals;
    private final ClusterProbe probe;
    private final Job job;
    private final ArrayDeque<Sample> samples = new ArrayDeque<>();
    /** The average size of a log entry, or null until the leader's log statistics are requested. */
    private @Nullable Long bytesPerEntry;

    /** The number of entries that the learner lacked at one moment. */
    private record Sample(long at, long left) {}

    CatchUp(Globals globals, ClusterProbe probe, Job job) {
        this.globals = globals;
        this.probe = probe;
        this.job = job;
    }

    /** Returns once the learner has caught up. Fails if it stalls or the deadline passes. */
    void await(Name learner) {
        samples.clear();
        bytesPerEntry = null;
        job.advanced();
        long reached = 0;
        TransferWatch transfer = new TransferWatch();
        while (true) {
            ClusterView view = probe.view(Inquiry.STATUS.quick().within(PROBE_TIMEOUT));
            NodeView node = MemberArguments.find(view, learner);
            JoinStep step = JoinStep.of(view, node);
            if (step == JoinStep.READY && !TransferWatch.isUnderWay(node)) {
                return;
            }
            if (step == JoinStep.SUPERSEDED) {
                throw new Failure(
                        ErrorCode.MISMATCH,
                        learner.getNode() + " lost its disk while it was catching up");
            }
            NodeView.Progress stored = node == null ? null : node.progress();
            long match = stored == null ? 0 : stored.matchIndex();
            if (transfer.hasAdvanced(view, node) || match > reached) {
                job.advanced();
            }
            reached = match;
            show(view, node, globals.machine().nanoTime());
            check(view, learner.getNode(), node);
            globals.pause(INTERVAL);
        }
    }

    /** Polls the cluster once and returns whether the learner has caught up. */
    boolean isCaughtUp(Name learner) {
        ClusterView view = probe.view(Inquiry.STATUS.quick().within(PROBE_TIMEOUT));
        return JoinStep.of(view, MemberArguments.find(view, learner)) == JoinStep.READY;
    }

    /** Returns the time until which a busy leader is asked again. */
    Deadline patience() {
        job.advanced();
        return globals.deadline(job.left(Duration.ZERO, job.stallTimeout()));
    }

    private void check(ClusterView view, String id, @Nullable NodeView node) {
        if (Thread.currentThread().isInterrupted()) {
            throw new Failure(ErrorCode.INTERRUPTED, "interrupted while waiting for " + id);
        }
        if (job.isOver()) {
            throw new Failure(ErrorCode.WAIT_TIMED_OUT, id + " did not catch up before the timeout")
                    .withDetails(Assessment.of(view).about(id));
        }
        if (job.isStalled()) {
            List<String> details = new ArrayList<>(List.of(describeProgress(view, node)));
            details.addAll(Assessment.of(view).about(id));
            throw new Failure(
                            ErrorCode.WAIT_TIMED_OUT,
                            id + " made no progress for "
                                    + Phrases.duration(job.stallTimeout().toMillis()))
                    .withDetails(details);
        }
    }

    private static String describeProgress(ClusterView view, @Nullable NodeView node) {
        if (node == null) {
            return "it is no longer a member";
        }
        NodeView.Progress progress = node.progress();
        if (progress == null) {
            return "its progress is unknown, because there is no leader";
        }
        Fitness fitness = view.fitness(node);
        String heard = fitness == Fitness.FIT || fitness == Fitness.LAGGING
                ? ""
                : ", and " + fitness.phrase;
        return (progress.match() == null
                        ? "it has not acknowledged any entries"
                        : "it has entries up to index " + progress.matchIndex())
                + heard;
    }

    private void show(ClusterView view, @Nullable NodeView node, long now) {
        NodeView leader = view.leaderNode();
        NodeView.Progress progress = node == null ? null : node.progress();
        if (node == null || progress == null || leader == null) {
            return;
        }
        TransferWatch.Activity transfer = TransferWatch.activity(view, node);
        if (transfer != null) {
            samples.clear();
            transfer.show(job.progress());
            return;
        }
        Long left = progress.lag();
        if (left == null) {
            return;
        }
        Long millis = millisLeft(new Sample(now, left));
        job.progress()
                .show(
                        progress.matchIndex(),
                        progress.matchIndex() + left,
                        node.name() + " is catching up: " + Phrases.count(left, "entry", "entries")
                                + " left"
                                + (millis == null
                                        ? bytes(leader.name(), left)
                                        : ", " + TransferWatch.roughly(millis)));
    }

    /** Formats the estimated size of the entries, or returns "" if there is no estimate. */
    private String bytes(String leader, long entries) {
        if (bytesPerEntry == null) {
            Outcome outcome = probe.client().ask(leader, LOG_STATS);
            bytesPerEntry = outcome.ok()
                    ? bytesPerEntry(outcome.response().getLogStats())
                    : Long.valueOf(0);
        }
        return bytesPerEntry == 0 ? "" : ", about " + Phrases.size(bytesPerEntry * entries);
    }

    /**
     * Returns the average entry size in the sealed (finished) log segments, or 0 if there are none.
     * The segment still being written is ignored, because its size includes preallocated space.
     */
    private static long bytesPerEntry(LogStatsResult stats) {
        long bytes = 0;
        long entries = 0;
        for (LogStatsResult.Segment segment : stats.getSegmentsList()) {
            if (segment.getSealed()) {
                bytes += segment.getBytes();
                entries += segment.getLastIndex() - segment.getFirstIndex() + 1;
            }
        }
        return entries == 0 ? 0 : bytes / entries;
    }

    /**
     * Estimates the remaining time from the rate of the last ten seconds. Returns null if there was
     * no progress in that period.
     */
    private @Nullable Long millisLeft(Sample latest) {
        samples.removeIf(s -> latest.at - s.at > WINDOW);
        samples.add(latest);
        Sample first = samples.element();
        double seconds = (latest.at - first.at) / 1e9;
        double perSecond = seconds == 0 ? 0 : (first.left - latest.left) / seconds;
        return perSecond <= 0 ? null : Long.valueOf((long) (latest.left / perSecond * 1000));
    }
}
