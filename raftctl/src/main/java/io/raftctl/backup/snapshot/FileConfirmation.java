package io.raftctl.backup.snapshot;

import io.raftctl.cli.Failure;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.SnapshotConfirm;
import io.raftd.text.Step;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a node of the cluster could go on from a file, so that no upload is in vain.
 * The node does not rely on this, and asks its leader itself.
 */
final class FileConfirmation {
    /** A slow leader must not delay the next chunk until the upload lapses. */
    private static final Duration BRIEFLY = Duration.ofSeconds(2);

    private final ClusterProbe probe;
    private final CarriedSnapshot file;
    private final Request request;
    private @Nullable NodeView leader;

    /** The leader holds back its own transfer to {@code member}, unless that is "". */
    FileConfirmation(ClusterProbe probe, CarriedSnapshot file, String member) {
        this.probe = probe;
        this.file = file;
        request = Request.newBuilder()
                .setSnapshotConfirm(
                        SnapshotConfirm.newBuilder().setFile(file.description()).setMember(member))
                .build();
    }

    /** Fails if the file is from another cluster. */
    void checkCluster(ClusterView view) {
        String own = view.clusterId() == null ? null : view.clusterId().toString();
        if (own != null && !own.equals(file.clusterId())) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            file.name() + " is from cluster " + file.clusterId() + ", not " + own)
                    .withNext(
                            Step.note("to create a backup of this cluster:")
                                    .command("snapshot", "save", "FILE"),
                            SnapshotInstallCommand.restore(file.argument()));
        }
    }

    /** Fails with the reason unless the leader confirms the file. */
    void require(ClusterView view) {
        NodeView asked = view.leaderNode();
        if (asked == null) {
            throw new Failure(
                            ErrorCode.NO_LEADER,
                            "there is no leader to confirm that " + file.name() + " is usable")
                    .withNext(Step.run("doctor"));
        }
        if (file.whyUnfit() != null) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            "cannot install " + file.name() + ": " + file.whyUnfit())
                    .withNext(
                            Step.note("to get a usable file, write any key and then run:")
                                    .command("snapshot", "save", "FILE"),
                            SnapshotInstallCommand.restore(file.argument()));
        }
        leader = asked;
        Outcome answer = probe.client().ask(asked.name(), request);
        checkVerdict(asked, answer);
        Failure.check(answer);
    }

    /** Fails if the leader no longer accepts the file. An election is no reason to fail. */
    void recheck() {
        NodeView asked = leader != null
                ? leader
                : probe.view(Inquiry.STATUS.quick().within(BRIEFLY).evenIfUnanswered())
                        .leaderNode();
        if (asked != null) {
            Outcome answer = probe.client().ask(asked.name(), request, BRIEFLY);
            checkVerdict(asked, answer);
            leader = answer.ok() ? asked : null;
        }
    }

    private void checkVerdict(NodeView asked, Outcome answer) {
        if (answer.code() == ErrorCode.INVALID) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            "the leader " + asked.name()
                                    + " cannot check the snapshot file, because it runs a raftd"
                                    + " version older than 2.1.0")
                    .withNext(
                            Step.of("upgrade " + asked.name()),
                            Step.note("or transfer leadership to an upgraded node:")
                                    .command("leader", "transfer", "ID"));
        }
        if (answer.code() == ErrorCode.REFUSED) {
            throw Failure.of(answer)
                    .then(Step.note("omit --from to have the leader send its own snapshot"))
                    .then(SnapshotInstallCommand.restore(file.argument()));
        }
    }
}
