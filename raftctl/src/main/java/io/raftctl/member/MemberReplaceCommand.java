package io.raftctl.member;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Quorum;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.ChangeMembers.Name;
import io.raftd.protocol.wire.MembersChanged;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl member replace} swaps a voter for another node, the successor, in one change. The
 * successor first joins as a learner and catches up. The successor may have the same id as the
 * voter, which lets a node rejoin after losing its disk.
 */
final class MemberReplaceCommand extends Verb implements Callable<Integer> {
    private String oldName = "";
    private String newName = "";
    private @Nullable String addressText;

    private final JoinTimeouts timeouts = new JoinTimeouts();

    private final ChangeOptions options = new ChangeOptions();

    /**
     * The node that takes the old voter's place.
     *
     * @param isLearner whether the successor is already a learner
     * @param joining the successor's address and status, or null if the configuration already lists
     *     the successor in addition to the old voter
     */
    private record Successor(
            Name name, boolean isLearner, @Nullable JoiningNode joining) {}

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Puts a node in the place of a voter, which leaves for good.",
                "The new node follows first, and when it has caught up the two change"
                        + " places in one "
                        + "step. With the same id twice, a node that lost its disk takes its own "
                        + "place: start it with an empty directory.",
                "Asks before. 'unchanged' when it is so already. Exit code 11: the new"
                        + " one follows, "
                        + "but is not in its place yet; the same command again goes on.");
        syntax.parameter("OLD")
                .about("id or address of the voter that leaves")
                .takes(String.class, value -> oldName = value);
        syntax.parameter("NEW")
                .about("id of the node that takes its place")
                .takes(String.class, value -> newName = value);
        syntax.optionalParameter("ADDR")
                .about("where the others reach it; needed unless it is a member already, or "
                        + "has the same id")
                .takes(String.class, value -> addressText = value);
        timeouts.describe(syntax);
        options.describe(syntax);
        syntax.examples(
                "raftctl member replace n3 n3                      n3 lost its disk",
                "raftctl member replace n3 n5 10.0.0.5:7001        n5 instead of n3",
                "raftctl member replace n3 n4 --yes                n4 is a learner already");
    }

    @Override
    public Integer call() {
        Endpoint address = addressText == null ? null : MemberArguments.address(addressText);
        try (ChangeRequester changes = new ChangeRequester(globals(), options)) {
            ClusterView view = changes.view();
            NodeView old = voter(view, oldName);
            String id = successorId(view);
            if (old == null) {
                return withoutOld(changes, id);
            }
            if (old.isLearner()) {
                // Fail early. The leader would reject the swap only after adding the successor.
                throw new Failure(
                        ErrorCode.REFUSED,
                        old.name() + " is a learner; instead: raftctl member remove " + old.name()
                                + ", and raftctl member add for the other");
            }
            Successor successor = successor(changes, old, id, address);
            if (successor.name().equals(MemberArguments.exactly(old))) {
                changes.checkAddress(old, address);
                changes.print(new ChangeDescription("", ""), changes.unchanged());
                return 0;
            }
            return replace(changes, old, successor);
        }
    }

    /**
     * Returns the named member, or null. If a voter and a learner both match, returns the voter.
     */
    private static @Nullable NodeView voter(ClusterView view, String name) {
        return view.allCalled(name).stream().findFirst().orElse(null);
    }

    private String successorId(ClusterView view) {
        NodeView member = view.member(newName);
        return member == null ? MemberArguments.id(newName) : member.name();
    }

    /**
     * Handles the case that the node to replace is not a member. The request still goes to the
     * leader, which knows whether the node was already replaced.
     */
    private int withoutOld(ChangeRequester changes, String id) {
        ChangeMembers.Replace.Builder request = ChangeMembers.Replace.newBuilder()
                .setOld(MemberArguments.of(changes.view(), oldName))
                .setNew(Name.newBuilder().setNode(id));
        return changes.confirmAndExecute(
                ChangeMembers.newBuilder().setReplace(request), description(oldName, id));
    }

    private static ChangeDescription description(String old, String successor) {
        String words = old + " by " + successor;
        return new ChangeDescription("replace " + words, "replaced " + words);
    }

    private Successor successor(
            ChangeRequester changes, NodeView old, String id, @Nullable Endpoint address) {
        NodeView member = changes.view().members().stream()
                .filter(node -> id.equals(node.id()) && !node.equals(old))
                .findFirst()
                .orElse(null);
        if (member != null) {
            changes.checkAddress(member, address);
            return new Successor(MemberArguments.exactly(member), member.isLearner(), null);
        }
        boolean sameId = id.equals(old.id());
        if (address == null && !sameId) {
            throw Failure.usage(id + " is not a member yet: give its address, too");
        }
        Endpoint at = address == null ? MemberArguments.address(old.address()) : address;
        JoiningNode joining = JoiningNode.at(at, globals()).checkId(id);
        if (!joining.diskId().equals(old.diskId())) {
            joining.checkCanJoin(changes, sameId);
        }
        return new Successor(joining.name(), false, joining);
    }

    private int replace(ChangeRequester changes, NodeView old, Successor successor) {
        Name next = successor.name();
        boolean sameId = next.getNode().equals(old.id());
        ChangeDescription description = sameId
                ? description(
                        MemberArguments.withDisk(old.id(), old.diskId()),
                        MemberArguments.withDisk(
                                next.getNode(), MemberArguments.diskId(next.getDisk())))
                : description(old.name(), next.getNode());
        ChangeMembers.Builder exchange = ChangeMembers.newBuilder()
                .setReplace(ChangeMembers.Replace.newBuilder()
                        .setOld(MemberArguments.exactly(old))
                        .setNew(next));
        JoiningNode joining = successor.joining();
        if (options.isDryRun()) {
            changes.print(
                    description,
                    joining == null ? changes.plan(exchange) : plan(changes, old, joining, sameId));
            return 0;
        }
        globals()
                .confirm(
                        description.toDo(),
                        MemberArguments.described(changes.view(), old) + " leaves for good");
        try (JoinProcedure join = timeouts.startJoin(globals(), changes)) {
            if (joining != null) {
                join.admit(joining, sameId);
            } else if (successor.isLearner()) {
                join.track(next);
            }
            changes.print(description, join.complete(exchange));
            return 0;
        }
    }

    /**
     * Builds the result of a dry run. The leader can check only the first step, which adds the
     * successor as a learner. The final quorum is therefore estimated here, assuming that the
     * successor stays reachable.
     */
    private static MembersChanged plan(
            ChangeRequester changes, NodeView old, JoiningNode joining, boolean sameId) {
        MembersChanged first = changes.plan(joining.asLearner(sameId));
        boolean answered = old.progress() != null && old.progress().reachable();
        Quorum after = new Quorum(
                first.getBefore().getVoters(),
                first.getBefore().getReachable() - (answered ? 1 : 0) + 1);
        return first.toBuilder().setAfter(ChangeRequester.quorum(after)).build();
    }
}
