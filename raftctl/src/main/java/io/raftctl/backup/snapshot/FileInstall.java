package io.raftctl.backup.snapshot;

import io.raftctl.backup.snapshot.FileUpload.Target;
import io.raftctl.backup.snapshot.SnapshotInstall.Outcome;
import io.raftctl.backup.snapshot.SnapshotInstall.Result;
import io.raftctl.cli.Failure;
import io.raftctl.cli.GeneralSteps;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Job;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.diagnosis.JoinerView;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.protocol.wire.SnapshotUploaded.State;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code snapshot install --from}: gives a file to a member, or to a node that waits to join. */
record FileInstall(
        Globals globals,
        ClusterProbe probe,
        CarriedSnapshot file,
        Duration stallTimeout,
        boolean dryRun) {
    /** Installs the file on the node with this id or address, and prints the result. */
    void run(String name) throws IOException {
        ClusterView view = probe.view(Inquiry.LEADER);
        Target target = find(view, name);
        if (!target.waitsToJoin()) {
            run(view, target, probe.client());
            return;
        }
        try (ClusterClient own = globals.clients().at(List.of(Endpoint.parse(target.route())))) {
            run(view, target, own);
        }
    }

    /** A node that waits in place of a silent member is that member with a new disk. */
    private static Target find(ClusterView view, String name) {
        NodeView member = view.member(name);
        List<JoinerView> waiting = JoinerView.all(view).stream()
                .filter(node -> node.id().equals(name) || node.address().equals(name))
                .toList();
        if (member != null && (member.isReachable() || waiting.isEmpty())) {
            return new Target(member.name(), member.name(), false);
        }
        if (waiting.isEmpty()) {
            throw new Failure(
                            ErrorCode.NOT_FOUND,
                            "'" + name + "' is not a member, and is not waiting to join")
                    .withNext(
                            Step.run("status"),
                            Step.note("start a new node with --join HOST:PORT"));
        }
        if (waiting.size() > 1) {
            throw Failure.usage("several nodes are waiting to join as " + name)
                    .withNext("specify the right one by its address: "
                            + Phrases.or(
                                    waiting.stream().map(JoinerView::address).toList()));
        }
        return new Target(waiting.getFirst().id(), waiting.getFirst().address(), true);
    }

    private void run(ClusterView view, Target target, ClusterClient client) throws IOException {
        String node = target.name();
        FileConfirmation confirmation =
                new FileConfirmation(probe, file, dryRun || target.waitsToJoin() ? "" : node);
        confirmation.checkCluster(view);
        FileUpload upload = new FileUpload(globals, client, target, file);
        NodeView member = view.member(node);
        boolean answers = target.waitsToJoin() || member != null && member.isReachable();
        State before = answers || dryRun ? upload.plan() : State.RECEIVING;
        if (before != State.REACHED) {
            confirmation.require(view);
        }
        boolean needed = !target.isDoneAt(before);
        if (dryRun) {
            printPlan(node, view.leader(), needed);
            return;
        }
        Outcome outcome = needed ? install(upload, confirmation, node) : Outcome.UNCHANGED;
        globals.output()
                .print(SnapshotInstallCommand.document(node, new Result(outcome, file.info(), 0)));
        if (outcome == Outcome.KEPT || before == State.KEPT && !needed) {
            Step step = Step.note("To let " + node + " install the file and join:");
            globals.hint(
                    member == null
                            ? step.command("member", "add", node, target.route())
                            : step.command("member", "replace", node, node, target.route()));
        } else if (!needed && !globals.format().isJson()) {
            globals.say(
                    node + " already has all entries up to index " + file.info().getIndex());
        }
    }

    private Outcome install(FileUpload upload, FileConfirmation confirmation, String node)
            throws IOException {
        globals.invocation()
                .ifInterrupted(new Failure(
                                ErrorCode.INTERRUPTED,
                                "interrupted; " + node + " may not have the whole file")
                        .withNext(GeneralSteps.RUN_AGAIN));
        Job job = Job.begin(globals, stallTimeout);
        if (upload.run(job, confirmation) == State.KEPT) {
            return Outcome.KEPT;
        }
        NodeView member = probe.view(Inquiry.STATUS.quick()).member(node);
        return member == null
                ? Outcome.CAUGHT_UP
                : new SnapshotInstall(globals, probe, member, job).awaitFile(file.info());
    }

    private void printPlan(String node, @Nullable String leader, boolean needed) {
        SnapshotInfo info = file.info();
        String line = node + " will receive " + file.name() + " (" + Phrases.size(info.getBytes())
                + "), and " + leader + " will then send only the log entries after index "
                + info.getIndex() + ".";
        globals.output()
                .print(SnapshotInstallCommand.plan(
                        List.of(needed ? line : "unchanged"), node, needed, leader, null));
    }
}
