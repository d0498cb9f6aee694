package io.raftd.server.admin;

import com.google.protobuf.ByteString;
import io.raftd.capacity.clients.ClientTable;
import io.raftd.capacity.clients.Pools;
import io.raftd.names.AlarmCode;
import io.raftd.names.NodeRole;
import io.raftd.node.Checkpoint;
import io.raftd.node.FeatureLevelSupport;
import io.raftd.node.LostFiles;
import io.raftd.node.NodeStatus;
import io.raftd.node.autopilot.Task;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.node.port.SnapshotWork;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.CoordinationStatus;
import io.raftd.protocol.wire.PeerStatus;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.SnapshotTransfer;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.TlsStatus;
import io.raftd.protocol.wire.TransferReport;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.server.call.ClientResponse;
import io.raftd.server.housekeeping.Housekeeping;
import io.raftd.text.Advice;
import io.raftd.text.Step;
import java.util.List;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds the response to a client's status request. The response combines the node's status with
 * its metrics.
 */
public final class StatusReport {
    private final Supplier<NodeStatus> node;
    private final Gauges gauges;
    private final Housekeeping housekeeping;
    private final @Nullable FaultInjection faults;
    private final String version;
    private final LongFunction<CoordinationStatus> store;
    private final Pools pools;
    private final List<Status.Warning> memoryWarnings;
    private String zone = "";
    private ByteString parentCluster = ByteString.EMPTY;
    private final String fileSystem;

    /** Creates the report. {@code faults} is null if fault injection is off. */
    public StatusReport(
            Supplier<NodeStatus> node,
            Gauges gauges,
            Housekeeping housekeeping,
            @Nullable FaultInjection faults,
            String version,
            LongFunction<CoordinationStatus> store,
            Pools pools,
            List<Status.Warning> memoryWarnings,
            String fileSystem) {
        this.fileSystem = fileSystem;
        this.memoryWarnings = memoryWarnings;
        this.pools = pools;
        this.store = store;
        this.node = node;
        this.gauges = gauges;
        this.housekeeping = housekeeping;
        this.faults = faults;
        this.version = version;
    }

    public void setZone(String next) {
        zone = next;
    }

    public void setParentCluster(UUID parent) {
        parentCluster = Uuids.bytes(parent);
    }

    public NodeStatus node() {
        return node.get();
    }

    public Housekeeping housekeeping() {
        return housekeeping;
    }

    ClientTable clients() {
        return pools.clients();
    }

    CoordinationStatus store() {
        return store.apply(node.get().machine().clusterTimeMs());
    }

    Gauges gauges() {
        return gauges;
    }

    /** Returns the status that a client would get. */
    public Status status() {
        return answer().header().getStatus();
    }

    public ClientResponse answer() {
        NodeStatus now = node.get();
        NodeStatus.LogPosition log = now.log();
        NodeStatus.Membership members = now.membership();
        Status.Builder status = Status.newBuilder()
                .setNode(now.self().node())
                .setDisk(Uuids.bytes(now.self().disk()))
                .setAddress(now.address())
                .setZone(zone)
                .setParentCluster(parentCluster)
                .setState(now.state().word())
                .setRole(role(now))
                .setTerm(now.term())
                .setVotedFor(name(now.leadership().votedFor()))
                .setLeader(name(now.leader()))
                .setLeaderPriority(now.leadership().priority())
                .setCommitIndex(log.commitIndex())
                .setAppliedIndex(log.appliedIndex())
                .setBusyMs(now.machine().busyMs())
                .setOverdueEntries(gauges.overdueEntries())
                .setFirstIndex(log.firstIndex())
                .setLastIndex(log.lastIndex())
                .setDurableIndex(log.durableIndex())
                .setLastTerm(log.lastTerm())
                .setConfigIndex(members.index())
                .setStateSize(now.machine().size().bytes())
                .setStateLimit(Math.min(
                        now.machine().size().maxBytes(), now.machine().size().diskBytes()))
                .setStateTwice(now.machine().size().twiceBytes())
                .setStateFull(now.machine().size().full())
                .setStateLimitedBy(now.machine().size().limitedBy())
                .setRestoreLimit(now.machine().size().restoreBytes())
                .setStateLimitedByDisk(
                        now.machine().size().diskBytes() < now.machine().size().maxBytes())
                .setStateDigest(now.machine().digest())
                .setDigestIndex(now.machine().digestIndex())
                .setAppliedDigest(now.machine().appliedDigest());
        if (now.cluster() != null) {
            status.setCluster(Uuids.bytes(now.cluster()));
        } else {
            gauges.links().seedDisks().forEach(found -> status.addSeedDisks(Uuids.bytes(found)));
        }
        addMembers(status, members.configuration());
        addLevel(status, now);
        status.addAllPools(pools.usage())
                .addAllMemoryWarnings(memoryWarnings)
                .setFileSystem(fileSystem);
        status.addAllSharedSettings(housekeeping.self().sharedSettings())
                .addAllNeedsRestart(housekeeping.self().needsRestart())
                .addAllIncidents(gauges.incidents());
        status.setCoordination(store.apply(now.machine().clusterTimeMs()));
        for (NodeStatus.Peer p : members.peers()) {
            status.addPeers(peer(p, members.capabilities().get(p.replica())));
        }
        addSnapshots(status, now.snapshots());
        measure(status);
        if (now.role() == RoleName.PRECANDIDATE || now.role() == RoleName.CANDIDATE) {
            status.setCampaign(gauges.campaign());
        }
        addTls(status, gauges.tls());
        if (faults != null) {
            status.setFaults(FaultRequests.wire(faults.active()));
        }
        addAlarms(status, now);
        addLifecycle(status, now);
        addElsewhere(status, now);
        return ClientResponse.of(Response.newBuilder()
                .setStatus(status)
                .setClusterTimeMs(now.machine().clusterTimeMs()));
    }

    private void addElsewhere(Status.Builder status, NodeStatus now) {
        Configuration c = now.membership().configuration();
        for (Member peer : gauges.links().elsewhere()) {
            status.addElsewhere(ClientResponse.member(peer, isVoter(now, peer)));
            Member stored = c == null ? null : c.member(peer.replica());
            if (stored != null && gauges.links().connections().contains(stored)) {
                status.addInPlace(Uuids.bytes(peer.replica().disk()));
            }
        }
    }

    private static void addLifecycle(Status.Builder status, NodeStatus now) {
        Configuration c = now.membership().configuration();
        status.setStaging(c != null && c.current().staging().contains(now.self()));
        status.setAutopilot(now.lifecycle().autopilot())
                .setDamage(now.lifecycle().damage());
        now.lifecycle()
                .bootstrap()
                .forEach(listed -> status.addBootstrapBuilder()
                        .setNode(listed.node())
                        .setAddress(listed.address()));
        for (Task task : now.lifecycle().tasks()) {
            status.addAutopilotTasksBuilder()
                    .setNode(ClientResponse.member(task.node(), isVoter(now, task.node())))
                    .setAction(task.action().word())
                    .setState(task.state().word())
                    .setReason(task.reason())
                    .setWaitMs(task.waitMs());
        }
    }

    private static void addAlarms(Status.Builder status, NodeStatus now) {
        if (now.alarms().full()) {
            status.addAlarms(AlarmCode.NO_SPACE.word());
        }
        if (now.alarms().diverged()) {
            status.addAlarms(AlarmCode.DIVERGED.word());
        }
        if (now.alarms().diskStalledMs() > 0) {
            status.addAlarms(AlarmCode.DISK_STALLED.word())
                    .setDiskStalledMs(now.alarms().diskStalledMs());
        }
        LostFiles lost = now.alarms().lostFiles();
        if (lost.stage() != LostFiles.Stage.NONE) {
            AlarmCode code =
                    lost.stage().lacksDirectory() ? AlarmCode.DIRECTORY_LOST : AlarmCode.FILES_LOST;
            status.addAlarms(code.word())
                    .setLostFiles(lost.text())
                    .setDirectoryMoved(lost.stage() == LostFiles.Stage.MOVED)
                    .setDirectoryDenied(lost.stage() == LostFiles.Stage.DENIED)
                    .setRepairStuck(code == AlarmCode.FILES_LOST && lost.isBeyondRepair())
                    .setRepairNeedsCompaction(lost.stage() == LostFiles.Stage.NEEDS_COMPACTION);
        }
        status.setSnapshotObstacle(now.snapshots().obstacle());
        if (!now.snapshots().damage().isEmpty()) {
            status.addAlarms(AlarmCode.SNAPSHOT_DAMAGED.word())
                    .setSnapshotDamage(now.snapshots().damage());
        }
        Advice hint = hint(now);
        if (hint != null) {
            status.setHint(hint.toString()).setHintAdvice(WireAdvice.encode(hint));
        }
    }

    private static void addTls(Status.Builder status, @Nullable TlsStatus tls) {
        if (tls == null) {
            return;
        }
        status.setTls(tls);
        if (status.getWallTimeMs() > tls.getRenewByMs()) {
            status.addAlarms(AlarmCode.CERTIFICATE_EXPIRES.word());
        }
        if (!tls.getProblem().isEmpty()) {
            status.addAlarms(AlarmCode.CERTIFICATE_UNUSABLE.word());
        }
        if (tls.getAcceptsPlain()) {
            status.addAlarms(AlarmCode.ACCEPTS_PLAIN.word());
        }
        if (tls.getOptionalCertificates() && !status.getCoordination().getAuthentication()) {
            status.addAlarms(AlarmCode.ACCEPTS_ANONYMOUS.word());
        }
        if (!tls.getFailedReload().isEmpty()) {
            status.addAlarms(AlarmCode.RELOAD_FAILED.word());
        }
        if (!tls.getFlawedRule().isEmpty()) {
            status.addAlarms(AlarmCode.RULE_MATCHES_NOTHING.word());
        }
    }

    private static boolean isVoter(NodeStatus now, Member m) {
        return now.membership().configuration() != null
                && now.membership().configuration().isVoter(m.replica());
    }

    /** Returns the next step for the operator, or null if no action is needed. */
    public static @Nullable Advice hint(NodeStatus now) {
        Configuration c = now.membership().configuration();
        Member entry = c == null ? null : c.member(now.self());
        if (now.alarms().hint() != null || entry == null) {
            return now.alarms().hint();
        }
        boolean apart = Endpoint.areApart(entry.address(), now.address());
        String node = now.self().node();
        return apart
                ? Advice.of(
                        "the cluster lists " + node + " at " + entry.address()
                                + ", but it is running at " + now.address(),
                        Step.of(
                                        now.lifecycle().autopilot()
                                                ? "wait for the autopilot, or run:"
                                                : "")
                                .command("member", "update", node, now.address()))
                : null;
    }

    private static String role(NodeStatus now) {
        RoleName role = now.role();
        if (role == null) {
            return "";
        }
        Configuration c = now.membership().configuration();
        boolean learner = role == RoleName.FOLLOWER && c != null && !c.isVoter(now.self());
        return (learner ? NodeRole.LEARNER : NodeRole.valueOf(role.name())).word();
    }

    private static String name(@Nullable ReplicaId replica) {
        return replica == null ? "" : replica.node();
    }

    private static void addMembers(Status.Builder status, @Nullable Configuration c) {
        if (c == null) {
            return;
        }
        status.setJoint(c.isJoint());
        if (c.old() != null) {
            c.old()
                    .voters()
                    .forEach(m -> status.addOldVoters(Uuids.bytes(m.replica().disk())));
            c.current()
                    .voters()
                    .forEach(m -> status.addNewVoters(Uuids.bytes(m.replica().disk())));
        }
        if (c.lease() != null) {
            status.setLease(ClientResponse.lease(c.lease()));
        }
        List<Member> members = c.members();
        for (Member m : members) {
            if (c.isVoter(m.replica())) {
                status.addVoters(ClientResponse.member(m, true));
            } else {
                status.addLearners(ClientResponse.member(m, false));
            }
        }
        for (ReplicaId gone : c.removed()) {
            status.addRemovedBuilder().setNode(gone.node()).setDisk(Uuids.bytes(gone.disk()));
        }
    }

    /**
     * Adds the cluster's current feature level, and the highest level that all members support. A
     * node that is not in a cluster reports only the highest level that it supports itself.
     */
    private static void addLevel(Status.Builder status, NodeStatus now) {
        Configuration c = now.membership().configuration();
        if (c == null) {
            PeerCapabilities own = now.membership().capabilities().get(now.self());
            status.setMaxFeatureLevel(own == null ? 0 : own.featureLevel());
            return;
        }
        FeatureLevelSupport support = FeatureLevelSupport.of(c, now.membership().capabilities());
        status.setFeatureLevel(c.featureLevel()).setMaxFeatureLevel(support.highest());
        for (FeatureLevelSupport.Laggard by : support.heldBackBy()) {
            status.addHeldBackByBuilder().setNode(by.node()).setFeatureLevel(by.featureLevel());
        }
    }

    private static PeerStatus peer(NodeStatus.Peer p, @Nullable PeerCapabilities capabilities) {
        PeerStatus.Builder peer = PeerStatus.newBuilder()
                .setNode(p.replica().node())
                .setDisk(Uuids.bytes(p.replica().disk()))
                .setMatchIndex(p.matchIndex())
                .setRecentlyActive(p.recentlyActive());
        peer.getPaceBuilder()
                .setStalledMs(p.pace().stalled() / 1_000_000)
                .setLimitMs(p.pace().limit() / 1_000_000);
        if (p.pace().lag() != null) {
            peer.getPaceBuilder().setLagMs(p.pace().lag() / 1_000_000);
        }
        if (p.lastContactMs() != null) {
            peer.setLastContactMs(p.lastContactMs());
        }
        if (capabilities != null) {
            peer.setFeatureLevel(capabilities.featureLevel());
        }
        if (p.installing() != null) {
            peer.setTransfer(transfer(p.installing()));
        }
        return peer.build();
    }

    private static void addSnapshots(Status.Builder status, NodeStatus.Snapshots snapshots) {
        Snapshot newest = snapshots.newest();
        if (newest != null) {
            status.setSnapshotIndex(newest.index()).setSnapshotTerm(newest.term());
        }
        if (snapshots.incoming() != null) {
            status.setTransfer(transfer(snapshots.incoming()));
        }
        if (snapshots.work() != null) {
            status.setSnapshotWork(pass(snapshots.work()))
                    .setSnapshotWorkDelaysNoPeer(!snapshots.holdsUpPeers());
        }
        NodeStatus.TransferReport report = snapshots.report();
        if (report != null) {
            status.setTransferReport(report(report));
        }
    }

    private static TransferReport report(NodeStatus.TransferReport report) {
        TransferReport.Builder wire =
                TransferReport.newBuilder().setIndex(report.index()).setRestarts(report.restarts());
        if (report.result() != null) {
            wire.setResult(report.result().word());
        }
        if (report.pass() != null) {
            wire.setPass(pass(report.pass()));
        }
        return wire.build();
    }

    static SnapshotTransfer pass(SnapshotWork work) {
        return SnapshotTransfer.newBuilder()
                .setKind(work.step().word())
                .setDoneBytes(work.doneBytes())
                .setTotalBytes(work.totalBytes())
                .build();
    }

    private static SnapshotTransfer transfer(NodeStatus.SnapshotProgress transfer) {
        SnapshotTransfer.Builder wire = SnapshotTransfer.newBuilder()
                .setKind("snapshot")
                .setDoneBytes(transfer.doneBytes())
                .setTotalBytes(transfer.totalBytes());
        if (transfer.etaMs() != null) {
            wire.setEtaMs(transfer.etaMs());
        }
        return wire.build();
    }

    private void measure(Status.Builder status) {
        status.setOpsPerSecond(gauges.opsPerSecond())
                .setRequests(clients().totals().requests())
                .setWallTimeMs(gauges.wallTimeMs())
                .setUptimeMs(gauges.uptimeMs())
                .setVersion(version)
                .addAllJoin(gauges.links().joinAddresses())
                .addAllJoiners(gauges.joiners());
        gauges.links()
                .problems()
                .forEach((peer, problem) -> status.addProblems(problem.toString())
                        .addBrokenLinksBuilder()
                        .setDisk(Uuids.bytes(peer.replica().disk()))
                        .setAddress(peer.address())
                        .setNode(problem.peer())
                        .setKind(WireAdvice.encode(problem.kind()))
                        .setCause(problem.cause())
                        .setDownMs(gauges.links().downMs(peer.replica())));
        for (Checkpoint checkpoint : gauges.checkpoints()) {
            status.addCheckpointsBuilder()
                    .setIndex(checkpoint.index())
                    .setDigest(checkpoint.digest());
        }
        housekeeping.backups().describe(status);
        gauges.describeDisk(status);
        Long fsyncP99Us = gauges.fsyncP99Us();
        if (fsyncP99Us != null) {
            status.setForceP99Us(fsyncP99Us);
        }
        Long writeP99Us = gauges.writeP99Us();
        if (writeP99Us != null) {
            status.setWriteP99Us(writeP99Us);
        }
        gauges.links()
                .roundTripsUs()
                .forEach((peer, us) ->
                        status.addRoundTripsBuilder().setNode(peer.node()).setUs(us));
    }
}
