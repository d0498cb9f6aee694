package io.raftd.node;

import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Refusal.Reason;
import io.raftd.node.port.Storage;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Event.RoleName;
import io.raftd.raft.model.Message.SnapshotOffer;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.text.Step;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The leader's check of an operator's snapshot file. The file must end with a committed entry, with
 * the same term and checksum, and the log after that entry must still be there. A committed entry
 * never changes, so the check needs no quorum, and stays true under any later leader.
 */
final class FileConfirmations {
    private static final Step SAVE_ANOTHER =
            Step.note("for a newer file:").command("snapshot", "save", "FILE");

    private final UUID cluster;
    private final Raft raft;
    private final DiskQueue disk;
    private final Storage storage;
    private final Supplier<Refusal> notLeader;

    /** The peers whose offers wait for the disk. */
    private final Set<ReplicaId> checking = new HashSet<>();

    FileConfirmations(
            UUID cluster, Raft raft, DiskQueue disk, Storage storage, Supplier<Refusal> notLeader) {
        this.cluster = cluster;
        this.raft = raft;
        this.disk = disk;
        this.storage = storage;
        this.notLeader = notLeader;
    }

    /** Answers an operator who has not uploaded the file yet. */
    void answer(Input.ConfirmSnapshot request) {
        if (raft.roleName() != RoleName.LEADER) {
            request.reply().refused(notLeader.get());
        } else if (!request.cluster().equals(cluster)) {
            request.reply().refused(foreign(request.cluster(), cluster));
        } else {
            check(request.file().point(), refusal -> {
                if (refusal == null) {
                    awaitOffer(request.member(), request.file());
                    request.reply().done(request.file());
                } else {
                    request.reply().refused(refusal);
                }
            });
        }
    }

    private void awaitOffer(@Nullable String member, Snapshot file) {
        ReplicaId peer = member == null ? null : PendingRequests.member(raft, member, null);
        if (peer != null) {
            raft.confirmFile(peer, file, FileUpload.PATIENCE);
        }
    }

    /** Lets a follower install its file, if that passes. Any other offer gets no answer. */
    void offered(SnapshotOffer offer) {
        ReplicaId peer = offer.from();
        Snapshot file = offer.snapshot();
        if (raft.couldUseFile(peer, file) && checking.add(peer)) {
            check(file.point(), refusal -> {
                checking.remove(peer);
                if (refusal == null) {
                    raft.confirmFile(peer, file, FileUpload.PATIENCE);
                }
            });
        }
    }

    /** Passes on why the file cannot be used, or null if it can. */
    private void check(SnapshotPoint end, Consumer<@Nullable Refusal> then) {
        long index = end.index();
        if (index < raft.firstIndex() - 1) {
            then.accept(tooOld(index));
        } else if (index > raft.lastIndex() || raft.termAt(index) != end.term()) {
            then.accept(otherHistory(end));
        } else if (index > raft.commit()) {
            then.accept(new Refusal(Reason.BUSY, "entry " + index + " is not committed yet"));
        } else {
            compareChecksum(end, then);
        }
    }

    /** The entry itself may be compacted, but the next one repeats its checksum. */
    private void compareChecksum(SnapshotPoint end, Consumer<@Nullable Refusal> then) {
        Consumer<Integer> compare =
                own -> then.accept(own == end.chain() ? null : otherHistory(end));
        Integer inMemory = raft.checksumAt(end.index());
        if (inMemory != null) {
            compare.accept(inMemory);
            return;
        }
        long next = end.index() + 1;
        disk.inspect(
                next,
                () -> storage.read(next, 1).getFirst().previousCrc(),
                compare,
                () -> then.accept(
                        new Refusal(Reason.BUSY, "the leader cannot read entry " + next)));
    }

    static Refusal foreign(UUID ofFile, UUID own) {
        return new Refusal(Reason.UNSAFE, "the file is from cluster " + ofFile + ", not " + own);
    }

    private Refusal tooOld(long index) {
        return new Refusal(
                Reason.UNSAFE,
                "the file is too old: it ends at index " + index
                        + ", and the leader's log begins at " + raft.firstIndex(),
                SAVE_ANOTHER);
    }

    private static Refusal otherHistory(SnapshotPoint end) {
        return new Refusal(
                Reason.UNSAFE,
                "the file ends with an entry that this cluster has not committed (index "
                        + end.index() + ", term " + end.term() + ")",
                SAVE_ANOTHER);
    }
}
