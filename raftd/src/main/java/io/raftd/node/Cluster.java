package io.raftd.node;

import io.raftd.node.autopilot.Autopilot;
import io.raftd.node.port.Ports;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Snapshot;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The parts of a node that exist only once it belongs to a cluster. */
final class Cluster {
    final UUID id;
    final Raft raft;
    final OwnAddress address;
    final AppliedState machine;
    final StateLimit limit;
    final Maintenance maintenance;
    final WriteQueue writes;
    final DiskPressure pressure;
    final PendingRequests requests;
    final SnapshotCoordinator snapshots;
    final FileRepair repair;
    final MemoryBackup memoryBackup;
    final InstallRequests installs;
    final FileConfirmations confirmations;
    final MemberCapabilities capabilities;
    final MemberHealth health;
    final Autopilot autopilot;
    final Invitations invitations;

    /** Whether the current configuration lists this replica as removed. */
    boolean listedRemoved;
    /** Whether another member has reported that this replica's removal is committed. */
    boolean mustRetire;

    boolean retiring;

    Cluster(
            UUID id,
            @Nullable Entry genesis,
            Raft raft,
            Ports ports,
            NodeOptions options,
            DiskQueue disk,
            FileUpload upload,
            Supplier<LostFiles.Listener> files,
            long now) {
        health = new MemberHealth(
                raft, disk.watch(), ports.space()::capacity, options.settings().patience());
        this.id = id;
        this.raft = raft;
        address = new OwnAddress(raft, options);
        Snapshot snapshot = raft.snapshot();
        machine = new AppliedState(ports.machine(), snapshot == null ? 0 : snapshot.index());
        capabilities =
                new MemberCapabilities(raft.self(), options.capabilities(), raft.configuration());
        limit = new StateLimit(
                raft, machine, options.state(), capabilities::lowestLimit, health::diskLimit);
        maintenance = new Maintenance(raft, machine, limit, ports.space(), health, now);
        writes = new WriteQueue(raft, machine, health, options, now);
        pressure = new DiskPressure(ports.space(), disk, raft, machine);
        FeatureGate gate = new FeatureGate(raft, capabilities);
        requests = new PendingRequests(
                raft, machine, pressure, writes, limit, gate, health, address, ports.events());
        snapshots = new SnapshotCoordinator(ports, raft, machine, options.snapshots(), upload);
        repair = new FileRepair(raft, disk, ports.repair(), snapshots, files);
        memoryBackup = new MemoryBackup(ports, raft, machine);
        installs = new InstallRequests(raft, snapshots, requests::notLeader, ports.events());
        confirmations = new FileConfirmations(id, raft, disk, ports.storage(), requests::notLeader);
        autopilot = new Autopilot(
                options.autopilot(),
                id,
                raft,
                options.address(),
                new AutopilotRequests(raft, health, limit, requests),
                ports.transport(),
                ports.events());
        invitations = new Invitations(id, genesis, raft, options.address(), ports.transport(), now);
    }
}
