package io.raftd.node;

import io.raftd.node.port.Input;
import io.raftd.node.port.Ports;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.Reply;
import io.raftd.raft.Raft;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.EntryType;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendEntries;

import java.util.function.LongSupplier;

/** Passes each input of a member to the part of the node that deals with it. */
final class InputRouter {
    private final Cluster cluster;
    private final Ports ports;
    private final DiskQueue disk;
    private final CommitLag commitLag;
    private final LongSupplier clock;

    /** {@code clock} gives the time of the current turn, in ns. */
    InputRouter(
            Cluster cluster, Ports ports, DiskQueue disk, CommitLag commitLag, LongSupplier clock) {
        this.cluster = cluster;
        this.ports = ports;
        this.disk = disk;
        this.commitLag = commitLag;
        this.clock = clock;
    }

    void route(Input.ForMember input) {
        switch (input) {
            case Input.Received(Message message) -> {
                commitLag.received(message);
                boolean accepted = cluster.raft.step(fitToDisk(message));
                if (accepted && message instanceof Message.SnapshotOffer offer) {
                    cluster.confirmations.offered(offer);
                }
            }
            case Input.Receiving(var from) -> cluster.raft.receiving(from);
            case Input.Propose propose -> cluster.requests.add(propose);
            case Input.Read read -> cluster.requests.add(read);
            case Input.TransferLeadership transfer -> cluster.requests.add(transfer);
            case Input.ChangeMembers change -> cluster.requests.add(change);
            case Input.ReadLog read -> readLog(read);
            // A start also reads the compacted entries that share a file with the first one.
            case Input.VerifyLog log ->
                verify(log, log.from() <= cluster.raft.firstIndex() ? 0 : log.from());
            case Input.TakeSnapshot take -> takeSnapshot(take);
            case Input.ReadSnapshot read -> {
                if (!cluster.memoryBackup.read(read)) {
                    cluster.snapshots.read(read, clock.getAsLong());
                }
            }
            case Input.SendSnapshot send -> cluster.installs.send(send);
            case Input.ForceSnapshot force -> cluster.installs.force(force);
            case Input.ConfirmSnapshot confirm -> cluster.confirmations.answer(confirm);
            case Input.Gone(var replica) -> cluster.raft.gone(replica);
            case Input.Met(var replica, var capabilities) ->
                cluster.capabilities.met(replica, capabilities);
            case Input.Reported(var replica, var health) -> {
                cluster.health.reported(replica, health);
                cluster.autopilot.reported(replica, health.connections());
            }
            case Input.Removed _ -> cluster.mustRetire = true;
        }
    }

    private void readLog(Input.ReadLog input) {
        if (isInLog(input.from(), input.reply())) {
            disk.inspect(
                    input.from(),
                    () -> ports.storage().read(input.from(), input.maxBytes()),
                    input.reply()::done,
                    () -> refuseLost(input.reply()));
        }
    }

    private void verify(Input.VerifyLog request, long from) {
        long wanted = Math.max(request.from(), cluster.raft.firstIndex());
        if (isInLog(wanted, request.reply())) {
            disk.inspect(
                    wanted,
                    () -> ports.repair().verify(from),
                    next -> {
                        if (next > wanted) {
                            request.reply().done(next);
                        } else {
                            verify(request, next);
                        }
                    },
                    () -> refuseLost(request.reply()));
        }
    }

    private void takeSnapshot(Input.TakeSnapshot input) {
        if (cluster.repair.status().isBeyondRepair()) {
            cluster.memoryBackup.take(input, clock.getAsLong());
        } else {
            cluster.memoryBackup.supersede();
            cluster.snapshots.take(input);
        }
    }

    /**
     * Strips the entries from an incoming message if the disk has no space for them. To the leader,
     * the entries appear lost, so it resends them until there is space. A new leader's no-op is
     * always worth an attempt, because no read succeeds before it is committed.
     */
    private Message fitToDisk(Message message) {
        if (!(message instanceof AppendEntries a)) {
            return message;
        }
        long bytes = 0;
        for (Entry entry : a.entries()) {
            bytes += entry.type() == EntryType.NOOP ? 0 : entry.length();
            // A higher level rewrites the identity, for which the log's own space is of no use.
            bytes += raisesLevel(entry) ? ports.space().preallocatedBytes() : 0;
        }
        return ports.space().reserve(cluster.raft.undurableBytes(), bytes)
                ? message
                : a.withoutEntries();
    }

    private boolean raisesLevel(Entry entry) {
        return entry.type() == EntryType.CONFIGURATION
                && ConfigurationCodec.decode(entry.payload()).featureLevel()
                        > cluster.raft.configuration().featureLevel();
    }

    /** Refuses the request unless the log has the index. */
    private boolean isInLog(long index, Reply<?> reply) {
        Raft raft = cluster.raft;
        if (index < raft.firstIndex() || index > raft.durableIndex()) {
            String message = "index " + index + " is not in the log, which covers indexes "
                    + raft.firstIndex() + " to " + raft.durableIndex();
            reply.refused(new Refusal(Reason.INVALID, message));
            return false;
        }
        return true;
    }

    private void refuseLost(Reply<?> reply) {
        LostFiles lost = cluster.repair.status();
        reply.refused(new Refusal(
                lost.stage().lacksDirectory() ? Reason.FAILED : Reason.DAMAGED,
                cluster.raft.self().node() + " cannot read its log: " + lost.text()));
    }
}
