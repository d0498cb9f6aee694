package io.raftctl.backup.snapshot;

import io.raftctl.cli.Failure;
import io.raftctl.cli.GeneralSteps;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Job;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.TransferWatch;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.storage.keys.Store;
import io.raftctl.storage.remote.RemoteSnapshots;
import io.raftd.names.TransferResult;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.protocol.wire.SnapshotSend;
import io.raftd.protocol.wire.SnapshotSent;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.TransferReport;
import io.raftd.text.Step;

import java.time.Duration;
import java.util.Set;
import java.util.UUID;

/** Makes the leader send a snapshot to a member, and follows the transfer to its result. */
final class SnapshotInstall {
    private static final Duration INTERVAL = Duration.ofMillis(200);

    /** A node that hangs must not delay the next request until a forced install lapses. */
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(2);

    private static final Set<ErrorCode> LEADER_IN_DOUBT = Set.of(
            ErrorCode.NOT_LEADER,
            ErrorCode.NO_LEADER,
            ErrorCode.NO_QUORUM,
            ErrorCode.UNREACHABLE,
            ErrorCode.BUSY,
            ErrorCode.UNKNOWN_OUTCOME);

    private final Globals globals;
    private final ClusterProbe probe;
    private final NodeView member;
    private final Job job;
    private final TransferWatch transfer = new TransferWatch();
    private long reached = -1;

    /** The size of the latest transfer, which counts the history that follows the snapshot. */
    private long transferBytes;

    /** What has become of the member's state. */
    enum Outcome {
        /** It had all entries of the snapshot, so nothing was sent. */
        UNCHANGED,
        INSTALLED,
        /** It got the entries from the log before the snapshot had arrived. */
        OVERTAKEN,
        /** It has all entries now, but does not say how it got them. */
        CAUGHT_UP,
        /** It is no member yet, and keeps a file until it is added. */
        KEPT
    }

    /** {@code historyBytes} is 0 if no history was seen to follow the snapshot. */
    record Result(Outcome outcome, SnapshotInfo snapshot, long historyBytes) {}

    SnapshotInstall(Globals globals, ClusterProbe probe, NodeView member, Job job) {
        this.globals = globals;
        this.probe = probe;
        this.member = member;
        this.job = job;
    }

    /** Waits until the member has all entries of the leader's newest snapshot. */
    Result catchUp() {
        SnapshotSent sent = sendNewest();
        if (sent.getUnchanged()) {
            return result(Outcome.UNCHANGED, sent.getSnapshot());
        }
        globals.invocation().changed();
        long first = sent.getSnapshot().getIndex();
        while (!sent.getUnchanged() && !watch(sent.getSnapshot().getIndex())) {
            // A new leader sends its own newest snapshot.
            sent = sendNewest();
        }
        return result(outcome(awaitResult(), first), sent.getSnapshot());
    }

    /** Waits until a member that has reached a file's index has also loaded its new state. */
    Outcome awaitFile(SnapshotInfo file) {
        TransferReport report = awaitResult();
        return report.getIndex() == file.getIndex()
                ? outcome(report, file.getIndex())
                : Outcome.CAUGHT_UP;
    }

    private Result result(Outcome outcome, SnapshotInfo snapshot) {
        return new Result(outcome, snapshot, Math.max(0, transferBytes - snapshot.getBytes()));
    }

    /** Has the leader send its newest snapshot. A leader without any takes one first. */
    private SnapshotSent sendNewest() {
        SnapshotSent sent;
        try {
            sent = send(request());
        } catch (Failure refusal) {
            NodeView leader = refusal.code() == ErrorCode.FAILED
                    ? probe.view(Inquiry.STATUS.quick().within(POLL_TIMEOUT)).leaderNode()
                    : null;
            Status status = leader == null ? null : leader.status();
            if (status == null || status.getSnapshotIndex() > 0) {
                throw refusal;
            }
            takeFirst(status);
            sent = send(request());
        }
        ifInterrupted(
                "the leader is still sending the snapshot to " + member.name(),
                Step.run("wait", "caught-up=" + member.name()));
        return sent;
    }

    private void takeFirst(Status leader) {
        ifInterrupted(
                leader.getNode() + " is still taking its snapshot, so the transfer has not started",
                GeneralSteps.RUN_AGAIN);
        if (!globals.format().isJson()) {

            globals.say(
                    "The leader " + leader.getNode() + " has no snapshot yet, so it is taking one");
        }
        new RemoteSnapshots(probe, leader.getNode(), job).take(leader.getAppliedIndex());
    }

    private void ifInterrupted(String sequel, Step next) {
        globals.invocation()
                .ifInterrupted(new Failure(ErrorCode.INTERRUPTED, "interrupted; " + sequel)
                        .withNext(next));
    }

    /** Waits until the member has replaced its state with a new snapshot of the leader. */
    Result force(CheckedLeader leader) {
        ifInterrupted(
                "the leader will stop the transfer within 10 s, unless " + member.name()
                        + " needs the snapshot to catch up",
                Step.note("to make sure that the node's state is replaced:")
                        .command("snapshot", "install", member.name(), "--force"));
        SnapshotSent sent = demand(leader, 0);
        globals.invocation().changed();
        globals.progress().show(0, 1, "the leader is taking a snapshot");
        while (!sent.hasSnapshot()) {
            watch(sent.getBarrier());
            sent = demand(leader, sent.getBarrier());
        }
        awaitResult();
        return result(Outcome.INSTALLED, sent.getSnapshot());
    }

    /** Follows no redirect, because the next leader's state may be the wrong one. */
    private SnapshotSent demand(CheckedLeader leader, long barrier) {
        Request request = Request.newBuilder()
                .setSnapshotSend(request().setForce(true).setBarrier(barrier))
                .build();
        while (true) {
            var answer = probe.client()
                    .ask(leader.name(), request, job.requestTimeout(Globals.REQUEST_TIMEOUT));
            if (answer.ok() || !LEADER_IN_DOUBT.contains(answer.code())) {
                return Failure.check(answer).response().getSnapshotSent();
            }
            job.awaitRetry(Failure.of(answer));

            if (leader.find()) {
                job.advanced();
            }
        }
    }

    private SnapshotSend.Builder request() {
        SnapshotSend.Builder send = SnapshotSend.newBuilder().setNode(String.valueOf(member.id()));
        if (member.diskId() != null) {
            send.setDisk(Uuids.bytes(UUID.fromString(member.diskId())));
        }
        return send;
    }

    private SnapshotSent send(SnapshotSend.Builder send) {
        return Store.of(probe.client())
                .call(Request.newBuilder().setSnapshotSend(send))
                .getSnapshotSent();
    }

    /** Pauses, shows the progress, and returns whether the member has the entry at an index. */
    private boolean watch(long index) {
        globals.pause(INTERVAL);
        ClusterView view = poll();
        NodeView now = view.member(member.name());
        long match = now == null || now.progress() == null ? 0 : now.progress().matchIndex();
        Status status = now == null ? null : now.status();
        if (status != null && !status.getSnapshotObstacle().isEmpty()) {
            throw new Failure(ErrorCode.FAILED, member.name() + " " + status.getSnapshotObstacle())
                    .withNext("fix the cause, and run this command again");
        }
        if (Math.min(match, index) > reached) {
            reached = Math.min(match, index);
            job.advanced();
        }
        job.check(new Failure(
                        ErrorCode.WAIT_TIMED_OUT,
                        member.name()
                                + (match < index
                                        ? " has not reached index " + index
                                        : " has not installed the snapshot"))
                .withDetails(Assessment.of(view).about(member.name())));
        return match >= index;
    }

    /** Waits until the member has loaded the new state, and so serves its clients again. */
    private TransferReport awaitResult() {
        ifInterrupted(
                "the transfer is complete, and " + member.name()
                        + " will finish loading the snapshot",
                Step.run("status"));
        job.advanced();
        while (true) {
            NodeView now = poll().member(member.name());
            if (!TransferWatch.isUnderWay(now)) {
                return TransferWatch.report(now);
            }
            job.awaitRetry(new Failure(
                    ErrorCode.WAIT_TIMED_OUT, member.name() + " has not loaded the snapshot"));
        }
    }

    /** Asks the nodes, and shows and records the transfer's progress. */
    private ClusterView poll() {
        ClusterView view = probe.view(Inquiry.STATUS.quick().within(POLL_TIMEOUT));
        NodeView now = view.member(member.name());
        TransferWatch.Activity activity = TransferWatch.activity(view, now);
        if (activity != null) {
            activity.show(job.progress());
        }
        if (now != null && now.transfer() != null) {
            transferBytes = now.transfer().totalBytes();
        }
        if (transfer.hasAdvanced(view, now)) {
            job.advanced();
        }
        return view;
    }

    /** A report about a snapshot below {@code first}, or one that is no news, says nothing. */
    private Outcome outcome(TransferReport report, long first) {
        boolean news = report.getIndex() >= first
                || !report.equals(TransferWatch.report(member)) && report.getIndex() > 0;
        if (news && TransferResult.INSTALLED.is(report.getResult())) {
            return Outcome.INSTALLED;
        }
        return news ? Outcome.OVERTAKEN : Outcome.CAUGHT_UP;
    }
}
