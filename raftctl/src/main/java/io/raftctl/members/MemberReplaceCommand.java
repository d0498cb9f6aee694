package io.raftctl.members;

import static io.raftctl.members.ChangeRequester.removal;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Option;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.diagnosis.MemberLookup;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.NodeId;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.ChangeMembers.Name;
import io.raftd.protocol.wire.MembersChanged;
import io.raftd.text.HostPort;
import io.raftd.text.ManualAction;
import io.raftd.text.Step;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl member replace} swaps a voter for another node, the successor, in one change. The
 * successor first joins as a learner and catches up. The successor may have the same id as the
 * voter, which lets a node rejoin after losing its disk.
 */
final class MemberReplaceCommand extends Verb {
    private final Value<String> oldName = syntax.option(
                    "OLD",
                    String.class,
                    MemberArguments::normalize,
                    "id or address of the voter to replace")
            .required();
    private final Value<String> newText = syntax.text("NEW", """
            id of the replacement node, or NEW=HOST:PORT
            """).required();
    private final Option<String> addressText = syntax.text("ADDR", """
            HOST:PORT of the new node; you can omit it if the new node is already a member, is
            waiting to join, or has the same id and address as OLD
            """);
    private final Value<Duration> stallTimeout = SharedOptions.joinStall(syntax);
    private final ChangeOptions options = new ChangeOptions(syntax);

    /**
     * The node that takes the old voter's place.
     *
     * @param isLearner whether the successor is already a learner
     * @param joining the successor's address and status, or null if the successor is already a
     *     separate member of the cluster
     */
    private record Successor(
            Name name, boolean isLearner, @Nullable ProbedNode joining) {}

    MemberReplaceCommand() {
        super(Effect.CHANGES_CLUSTER, """
                Replace a voter with a new node
                The new node joins as a learner and catches up. It then replaces the old voter in
                one step. The old voter can never join again with its old data directory.
                If a node has lost its disk, start the node with an empty data directory and
                --join. Then pass the node's id as both OLD and NEW. If an earlier attempt left
                behind a replacement node that has also lost its disk, that node is removed.
                Asks for confirmation. Prints 'unchanged' if the voter was already replaced. Exit
                code 11 means that the new node is a learner, but the change is not complete. Run
                the same command again to continue.
                $ raftctl member replace n3 n3                      n3 lost its disk
                $ raftctl member replace n3 n5 10.0.0.5:7001        n5 instead of n3
                $ raftctl member replace n3 n4 --yes                n4 is a learner already
                """);
    }

    @Override
    protected void run() {
        NodeAtAddress typed = NodeAtAddress.parse(newText.get(), addressText.get());
        Endpoint address = typed.address();
        try (ChangeRequester changes = new ChangeRequester(globals(), options)) {
            ClusterView view = changes.view();
            NodeView old = voter(view, oldName.get());
            String id = successorId(view, MemberArguments.normalize(typed.name()));
            if (old == null) {
                changes.checkDisk(view.member(id));
                withoutOld(changes, id);
                return;
            }
            if (old.isLearner()) {
                // Fail early. The leader would reject the swap only after adding the successor.
                throw new Failure(
                                ErrorCode.REFUSED,
                                old.name() + " is a learner; only a voter can be replaced")
                        .withNext(
                                Step.note("to remove it:").command("member", "remove", old.name()),
                                Step.note("to add a voter:")
                                        .command(
                                                "member",
                                                "add",
                                                id,
                                                address == null ? "HOST:PORT" : address));
            }
            Successor successor = successor(changes, old, id, address);
            if (successor.name().equals(MemberArguments.exactly(old))) {
                if (old.isDamaged() || old.isBeyondRepair()) {
                    throw new Failure(
                                    ErrorCode.REFUSED,
                                    id
                                            + (old.isDamaged()
                                                    ? " is still on its old, damaged disk"
                                                    : " is still running, although its"
                                                            + " files are lost"))
                            .withNext(
                                    Step.run("doctor"),
                                    Step.note("to replace the disk, start " + id
                                            + " with an empty data directory first"));
                }
                changes.checkAddress(old, address);
                changes.print(description(id, id), changes.confirmVoter(old));
                if (!globals().format().isJson()) {
                    globals().say(id + " is already a voter, and its disk has not changed");
                }
                return;
            }
            replace(changes, old, successor);
        }
    }

    /**
     * Returns the named member, or null. If a voter and a learner both match, returns the voter.
     */
    private static @Nullable NodeView voter(ClusterView view, String name) {
        return view.allCalled(name).stream().findFirst().orElse(null);
    }

    private static String successorId(ClusterView view, String newName) {
        NodeView member = view.member(newName);
        return member == null ? NodeId.parse(newName) : member.name();
    }

    /**
     * Handles the case that the node to replace is not a member. The request still goes to the
     * leader, which knows whether the node was already replaced.
     */
    private void withoutOld(ChangeRequester changes, String id) {
        ChangeMembers.Replace.Builder request = ChangeMembers.Replace.newBuilder()
                .setOld(MemberArguments.of(changes.view(), oldName.get()))
                .setNew(Name.newBuilder().setNode(id));
        changes.confirmAndExecute(
                ChangeMembers.newBuilder().setReplace(request),
                description(oldName.get(), id),
                question(oldName.get(), id));
    }

    private static ChangeDescription description(String old, String successor) {
        return new ChangeDescription(
                old.equals(successor)
                        ? old + " is a voter again, on its new disk"
                        : successor + " has replaced " + old);
    }

    private static String question(String old, String successor) {
        return old.equals(successor)
                ? "Replace the disk of " + old + "? It can never rejoin with its old data."
                : "Replace " + old + " with " + successor + "? " + old
                        + " can never rejoin with its old data.";
    }

    private Successor successor(
            ChangeRequester changes, NodeView old, String id, @Nullable Endpoint address) {
        NodeView member = changes.view().members().stream()
                .filter(node -> id.equals(node.id()) && !node.equals(old))
                .findFirst()
                .orElse(null);
        if (member != null
                && (member.isVoter() || !MemberLookup.hasLostDisk(changes.view(), member))) {
            changes.checkDisk(member);
            changes.checkAddress(member, address);
            return new Successor(MemberArguments.exactly(member), member.isLearner(), null);
        }
        boolean sameId = id.equals(old.id());
        Endpoint known = address != null || sameId || member != null
                ? address
                : ProbedNode.waitingAddress(id, changes.view(), globals());
        if (known == null && !sameId && member == null) {
            throw Failure.usage(id + " is not a member yet, so you must specify its address")
                    .withNext(Step.run("member", "replace", old.name(), id, "HOST:PORT"));
        }
        Endpoint at = known == null
                ? MemberArguments.address((member == null ? old : member).address())
                : known;
        ProbedNode joining = connect(changes, id, at);
        if (!joining.diskId().equals(old.diskId())) {
            joining.checkCanJoin(changes, sameId);
        }
        return new Successor(joining.name(), false, joining);
    }

    private ProbedNode connect(ChangeRequester changes, String id, Endpoint address) {
        try {
            return changes.newNode(id, address);
        } catch (Failure e) {
            if (addressText.get() != null || e.code() == ErrorCode.MISMATCH) {
                throw e;
            }
            throw e.withNext(
                    Step.manual(
                            ManualAction.START_EMPTY,
                            "start raftd there " + ProbedNode.howToStart(changes.view()),
                            id),
                    Step.note("if it is running elsewhere:")
                            .command("member", "replace", id, id, "HOST:PORT"));
        }
    }

    private void replace(ChangeRequester changes, NodeView old, Successor successor) {
        Name next = successor.name();
        boolean sameId = next.getNode().equals(old.id());
        ChangeDescription description = description(old.name(), next.getNode());
        ChangeMembers.Builder exchange = ChangeMembers.newBuilder()
                .setReplace(ChangeMembers.Replace.newBuilder()
                        .setOld(MemberArguments.exactly(old))
                        .setNew(next));
        ProbedNode joining = successor.joining();
        List<NodeView> superseded =
                joining == null ? List.of() : joining.joiner().supersededLearners(changes.view());
        changes.checkKeepsRights(superseded);
        if (options.isDryRun()) {
            // If the successor is not a member yet, the leader can check only the first step, which
            // adds the successor as a learner. The final quorum is then an estimate.
            MembersChanged plan = changes.plan(
                    joining == null
                            ? exchange
                            : superseded.isEmpty()
                                    ? admission(changes, joining, sameId)
                                    : removal(superseded.getFirst()));
            if (joining != null) {
                plan = estimate(changes, old, successor, superseded).toBuilder()
                        .addAllChecks(plan.getChecksList())
                        .build();
            }
            changes.print(description, plan);
            return;
        }
        changes.confirm(
                description,
                estimate(changes, old, successor, superseded),
                question(old.name(), next.getNode()));
        try (JoinProcedure join = new JoinProcedure(globals(), changes, stallTimeout.get())) {
            if (joining != null) {
                superseded.forEach(learner -> changes.request(removal(learner)));
                join.admit(joining, admission(changes, joining, sameId));
            } else if (successor.isLearner()) {
                join.track(next);
            }
            changes.print(description, join.complete(exchange));
        }
    }

    /**
     * The successor answers at its address, so a silent or moved member that is listed there has
     * left it.
     */
    private static ChangeMembers.Builder admission(
            ChangeRequester changes, ProbedNode joining, boolean sameId) {
        return joining.asLearner(
                sameId,
                changes.view().members().stream()
                        .filter(member -> !member.isReachable()
                                || !HostPort.same(member.actualAddress(), member.address()))
                        .toList());
    }

    /** Estimates the result. A learner that waits for the old voter's seat leaves with it. */
    private static MembersChanged estimate(
            ChangeRequester changes, NodeView old, Successor successor, List<NodeView> superseded) {
        ProbedNode joining = successor.joining();
        return changes.estimate(
                node -> node.name().equals(old.name()) || superseded.contains(node),
                joining != null
                        ? joining.asMember(true)
                        : MemberArguments.info(
                                Objects.requireNonNull(
                                        MemberArguments.find(changes.view(), successor.name())),
                                true));
    }
}
