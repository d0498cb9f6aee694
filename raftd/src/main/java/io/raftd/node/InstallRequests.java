package io.raftd.node;

import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.SnapshotSendResult;
import io.raftd.raft.ForcedInstall;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Event;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.text.Step;

import java.util.function.Consumer;
import java.util.function.Supplier;

/** Answers the operators who ask the leader to send its snapshot to a member. */
final class InstallRequests {
    private final Raft raft;
    private final Consumer<Event> events;
    private final SnapshotCoordinator snapshots;
    private final Supplier<Refusal> notLeader;

    InstallRequests(
            Raft raft,
            SnapshotCoordinator snapshots,
            Supplier<Refusal> notLeader,
            Consumer<Event> events) {
        this.events = events;
        this.raft = raft;
        this.snapshots = snapshots;
        this.notLeader = notLeader;
    }

    void send(Input.SendSnapshot request) {
        ReplicaId peer = PendingRequests.member(raft, request.node(), request.disk());
        Snapshot newest = raft.snapshot();
        if (raft.roleName() != RoleName.LEADER) {
            request.reply().refused(notLeader.get());
        } else if (peer == null) {
            request.reply().refused(PendingRequests.noMember(request.node()));
        } else if (newest == null) {
            refuse(
                    request,
                    Reason.FAILED,
                    "the leader has no snapshot",
                    Step.run("snapshot", "take"));
        } else if (peer.equals(raft.self())) {
            request.reply().done(new SnapshotSendResult(true, newest));
        } else {
            switch (raft.sendSnapshot(peer)) {
                case UNCHANGED -> request.reply().done(new SnapshotSendResult(true, newest));
                case IN_PROGRESS -> request.reply().done(new SnapshotSendResult(false, newest));
                case SILENT -> refuseSilent(request, peer);
                case NOT_LEADER, NO_PEER, NO_SNAPSHOT ->
                    throw new IllegalStateException("no snapshot to send to " + peer);
            }
        }
    }

    void force(Input.ForceSnapshot request) {
        ReplicaId peer = PendingRequests.member(raft, request.node(), request.disk());
        if (!raft.canPropose()) {
            request.reply().refused(notLeader.get());
        } else if (peer == null) {
            request.reply().refused(PendingRequests.noMember(request.node()));
        } else if (peer.equals(raft.self())) {
            refuse(
                    request,
                    Reason.UNSAFE,
                    peer.node() + " is the leader, so there is nothing to install",
                    Step.run("leader", "transfer"));
        } else if (!raft.diskSpace().blocking().isEmpty()) {
            refuse(
                    request,
                    Reason.NO_SPACE,
                    "there is no disk space for the log",
                    Step.run("doctor"));
        } else {
            demand(request, peer);
        }
    }

    private void demand(Input.ForceSnapshot request, ReplicaId peer) {
        String problem = snapshots.recentFailure();
        if (problem != null) {
            refuse(request, Reason.FAILED, "the leader " + problem, Step.run("doctor"));
            return;
        }
        ForcedInstall forced = raft.forceSnapshot(peer, request.barrier());
        if (forced == null) {
            refuseSilent(request, peer);
            return;
        }
        if (forced.barrier() != request.barrier()) {
            events.accept(new Event.Requested(
                    raft.term(),
                    request.reply().caller(),
                    Event.Requested.Action.INSTALL,
                    forced.barrier(),
                    peer.node()));
        }
        request.reply().done(forced);
    }

    private static void refuseSilent(Input.Request request, ReplicaId peer) {
        refuse(request, Reason.FAILED, peer.node() + " does not answer", Step.run("doctor"));
    }

    private static void refuse(Input.Request request, Reason reason, String problem, Step next) {
        request.reply().refused(new Refusal(reason, problem, next));
    }
}
