package io.raftctl.snapshot;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.ProgressReporter;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.output.Document;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.NodeView.Transfer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.protocol.wire.SnapshotSend;
import io.raftd.protocol.wire.SnapshotSent;
import io.raftd.text.Step;
import java.io.File;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl snapshot install}: makes the leader send its newest snapshot to a member, and
 * waits until the member has caught up to that snapshot.
 */
final class SnapshotInstallCommand extends Verb implements Callable<Integer> {
    private static final Duration INTERVAL = Duration.ofMillis(200);

    private String name = "";

    private final SnapshotTimeouts timeouts = new SnapshotTimeouts();

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Send the leader's snapshot to a node",
                "Waits until the node has all entries that the snapshot covers.",
                "Prints 'unchanged' if the node has them already.",
                "You rarely need this command. The leader sends a snapshot by itself when a"
                        + " node needs entries that are no longer in the leader's log.");
        syntax.parameter("ID")
                .about("id or address of the member")
                .takes(String.class, value -> name = value);
        timeouts.describe(syntax);
        syntax.examples(
                "raftctl snapshot install n3",
                "raftctl snapshot take && raftctl snapshot install n3 -o json");
    }

    @Override
    public Integer call() {
        if (name.endsWith(".snap") && new File(name).isFile()) {
            throw notABackup();
        }
        Duration timeout = globals().timeout(Globals.REQUEST_TIMEOUT);
        try (ClusterProbe probe = new ClusterProbe(globals(), timeout)) {
            ClusterView view = probe.view(ClusterProbe.MAX_LAG, timeout);
            NodeView member = view.member(name);
            if (member == null && (name.endsWith(".snap") || new File(name).exists())) {
                throw notABackup();
            }
            if (member == null) {
                throw new Failure(ErrorCode.NOT_FOUND, "no member '" + name + "'")
                        .withNext(Step.run("member", "list"));
            }
            SnapshotSent sent = send(probe, member);
            if (!sent.getUnchanged()) {
                await(probe, member, sent.getSnapshot());
                globals().invocation().changed();
            }
            globals().output().print(document(member.name(), sent));
            if (sent.getUnchanged() && !globals().format().isJson()) {
                globals()
                        .say(member.name() + " already has all entries up to index "
                                + sent.getSnapshot().getIndex());
            }
            return 0;
        }
    }

    private Failure notABackup() {
        return new Failure(
                        ErrorCode.NOT_FOUND,
                        "'" + name + "' is a file, but 'snapshot install' takes a member")
                .withNext(Step.note("to restore a backup:").command("snapshot", "restore", name));
    }

    private static SnapshotSent send(ClusterProbe probe, NodeView member) {
        SnapshotSend.Builder send = SnapshotSend.newBuilder().setNode(String.valueOf(member.id()));
        if (member.diskId() != null) {
            send.setDisk(Uuids.bytes(UUID.fromString(member.diskId())));
        }
        Request request = Request.newBuilder().setSnapshotSend(send).build();
        return Failure.check(probe.client().call(request, ByteString.EMPTY))
                .response()
                .getSnapshotSent();
    }

    /**
     * Waits until the member reaches the snapshot's index. If the leader changes, the new leader is
     * asked to send its own newest snapshot.
     */
    private void await(ClusterProbe probe, NodeView member, SnapshotInfo snapshot) {
        TransferDeadline deadline = timeouts.begin(globals());
        String askedLeader = null;
        Long askedTerm = null;
        long reached = -1;
        try (ProgressReporter progress = globals().progress()) {
            TransferMeter meter =
                    new TransferMeter(progress, member.name() + " receives a snapshot");
            while (true) {
                ClusterView view = probe.tryView(ClusterProbe.MAX_LAG, deadline.requestTimeout());
                NodeView now = view.member(member.name());
                NodeView.Progress match = now == null ? null : now.progress();
                if (match != null && match.matchIndex() >= snapshot.getIndex()) {
                    return;
                }
                if (view.leader() != null
                        && !(Objects.equals(view.leader(), askedLeader)
                                && Objects.equals(view.term(), askedTerm))) {
                    if (send(probe, member).getUnchanged()) {
                        return;
                    }
                    askedLeader = view.leader();
                    askedTerm = view.term();
                }
                long further = show(meter, now);
                if (further > reached) {
                    deadline.recordProgress();
                    reached = further;
                }
                deadline.check(new Failure(
                        ErrorCode.WAIT_TIMED_OUT,
                        member.name() + " has not reached index " + snapshot.getIndex()));
                globals().pause(INTERVAL);
            }
        }
    }

    /**
     * Shows the transfer's progress. Returns the bytes transferred plus the member's match index.
     * The caller uses this sum only to detect progress.
     */
    private static long show(TransferMeter meter, @Nullable NodeView node) {
        Transfer transfer = node == null ? null : node.transfer();
        NodeView.Progress match = node == null ? null : node.progress();
        if (transfer != null) {
            meter.show(transfer.doneBytes(), transfer.totalBytes());
        }
        return (transfer == null ? 0 : transfer.doneBytes())
                + (match == null ? 0 : match.matchIndex());
    }

    private static Document document(String node, SnapshotSent sent) {
        SnapshotInfo snapshot = sent.getSnapshot();
        String line = sent.getUnchanged()
                ? "unchanged"
                : node + " has all entries up to index " + snapshot.getIndex();
        return Document.line(
                line,
                json -> json.put("node", node)
                        .put("changed", !sent.getUnchanged())
                        .put("index", snapshot.getIndex())
                        .put("term", snapshot.getTerm())
                        .put("fileBytes", snapshot.getBytes())
                        .put("checksum", snapshot.getDigest()));
    }
}
