package io.raftctl.member;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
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

/** {@code raftctl member replace}. */
final class MemberReplaceCommand implements Verb, Callable<Integer> {
    private final Globals globals;

    private String oldName = "";
    private String newName = "";
    private @Nullable String addressText;

    private final JoinTimeouts patience = new JoinTimeouts();

    private final ChangeOptions options = new ChangeOptions();

    /** Who takes the place: a member already, or a stranger that answers. */
    private record Successor(
            @Nullable NodeView member, @Nullable JoiningNode stranger) {
        Name name() {
            if (stranger != null) {
                return MemberArguments.exactly(stranger.id(), stranger.disk());
            }
            if (member == null) {
                throw new IllegalStateException("neither a member nor a stranger");
            }
            return MemberArguments.exactly(member);
        }
    }

    MemberReplaceCommand(Globals globals) {
        this.globals = globals;
    }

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
        patience.describe(syntax);
        options.describe(syntax);
        syntax.examples(
                "raftctl member replace n3 n3                      n3 lost its disk",
                "raftctl member replace n3 n5 10.0.0.5:7001        n5 instead of n3",
                "raftctl member replace n3 n4 --yes                n4 is a learner already");
    }

    @Override
    public Integer call() {
        Endpoint address = addressText == null ? null : MemberArguments.address(addressText);
        try (ChangeRequester changes = new ChangeRequester(globals, options)) {
            ClusterView view = changes.view();
            NodeView old = voter(view, oldName);
            String id = successorId(view);
            if (old == null) {
                return withoutOld(changes, id);
            }
            if (old.isLearner()) {
                throw new Failure(
                        ErrorCode.REFUSED,
                        old.name() + " is a learner; instead: raftctl member remove " + old.name()
                                + ", and raftctl member add for the other");
            }
            Successor successor = successor(view, old, id, address);
            if (successor.name().equals(MemberArguments.exactly(old))) {
                checkAddress(old, address);
                changes.print(new ChangeDescription("", ""), changes.unchanged());
                return 0;
            }
            return replace(changes, old, successor);
        }
    }

    /** The voter of that name, even where the learner that is to replace it has the same one. */
    private static @Nullable NodeView voter(ClusterView view, String name) {
        return view.allCalled(name).stream().findFirst().orElse(null);
    }

    private String successorId(ClusterView view) {
        NodeView member = view.member(newName);
        return member == null ? MemberArguments.id(newName) : member.name();
    }

    /** It may have been replaced already; the leader knows. */
    private int withoutOld(ChangeRequester changes, String id) {
        ChangeMembers.Replace.Builder wish = ChangeMembers.Replace.newBuilder()
                .setOld(MemberArguments.of(changes.view(), oldName))
                .setNew(Name.newBuilder().setNode(id));
        return changes.askAndCarryOut(
                ChangeMembers.newBuilder().setReplace(wish), deed(oldName, id));
    }

    private static ChangeDescription deed(String old, String successor) {
        String words = old + " by " + successor;
        return new ChangeDescription("replace " + words, "replaced " + words);
    }

    private Successor successor(
            ClusterView view, NodeView old, String id, @Nullable Endpoint address) {
        NodeView member = view.members().stream()
                .filter(node -> id.equals(node.id()) && !node.equals(old))
                .findFirst()
                .orElse(null);
        if (member != null) {
            checkAddress(member, address);
            return new Successor(member, null);
        }
        boolean same = id.equals(old.id());
        if (address == null && !same) {
            throw Failure.usage(id + " is not a member yet: give its address, too");
        }
        Endpoint at = address == null ? MemberArguments.address(old.address()) : address;
        JoiningNode candidate = JoiningNode.at(at, globals).checkId(id);
        if (!candidate.diskId().equals(old.diskId())) {
            candidate.checkFree(view);
        }
        return new Successor(null, candidate);
    }

    private static void checkAddress(NodeView member, @Nullable Endpoint address) {
        if (address != null && !member.address().equals(address.toString())) {
            throw new Failure(
                    ErrorCode.REFUSED,
                    member.name() + " is a member at " + member.address() + ", not at " + address
                            + "; to change that: raftctl member update "
                            + MemberArguments.withDisk(member.id(), member.diskId()) + " "
                            + address);
        }
    }

    private int replace(ChangeRequester changes, NodeView old, Successor successor) {
        Name next = successor.name();
        boolean same = next.getNode().equals(old.id());
        ChangeDescription deed = same
                ? deed(
                        MemberArguments.withDisk(old.id(), old.diskId()),
                        MemberArguments.withDisk(
                                next.getNode(), MemberArguments.diskId(next.getDisk())))
                : deed(old.name(), next.getNode());
        ChangeMembers.Builder exchange = ChangeMembers.newBuilder()
                .setReplace(ChangeMembers.Replace.newBuilder()
                        .setOld(MemberArguments.exactly(old))
                        .setNew(next));
        JoiningNode stranger = successor.stranger();
        if (options.isDryRun()) {
            changes.print(
                    deed,
                    stranger == null ? changes.plan(exchange) : plan(changes, old, stranger, same));
            return 0;
        }
        globals.confirm(
                deed.toDo(), MemberArguments.described(changes.view(), old) + " leaves for good");
        try (JoinProcedure admission =
                new JoinProcedure(changes, patience.catchUp(globals, changes))) {
            if (stranger != null) {
                admission.admit(stranger, same);
            } else if (successor.member() != null && successor.member().isLearner()) {
                admission.follows(next);
            }
            changes.print(deed, admission.complete(exchange));
            return 0;
        }
    }

    /** The leader plans the first step; the second is as good as the new one answers. */
    private static MembersChanged plan(
            ChangeRequester changes, NodeView old, JoiningNode stranger, boolean same) {
        MembersChanged first =
                changes.plan(ChangeMembers.newBuilder().setAddLearner(stranger.asLearner(same)));
        boolean answered = old.progress() != null && old.progress().reachable();
        Quorum after = new Quorum(
                first.getBefore().getVoters(),
                first.getBefore().getReachable() - (answered ? 1 : 0) + 1);
        return first.toBuilder().setAfter(ChangeRequester.quorum(after)).build();
    }
}
