package io.raftctl.members;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Option;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.SuggestedCommands;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.NodeId;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.ChangeMembers.Name;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.MembersChanged;
import io.raftd.text.Step;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl member add} adds a node as a learner, waits until it has caught up, and promotes
 * it to voter. Running the command again continues an unfinished join.
 *
 * <p>The leader enforces the membership rules. If the arguments conflict with an existing member,
 * this command requests a dry run and reports why the leader rejects the change.
 */
final class MemberAddCommand extends Verb {
    private final Value<String> idText =
            syntax.text("ID", "id of the new node, or ID=HOST:PORT").required();
    private final Option<String> addressText = syntax.text("ADDR", """
            HOST:PORT at which the other nodes reach the new node; by default, the address that
            'raftctl status' shows for it
            """);
    private final Flag learner = syntax.flag("--learner", """
            wait until the node has caught up, but do not make it a voter
            """);
    private final Flag noWait =
            syntax.flag("--no-wait", "add the node as a learner and return immediately");
    private final Value<Duration> stallTimeout = SharedOptions.joinStall(syntax);
    private final ChangeOptions options = new ChangeOptions(syntax);

    MemberAddCommand() {
        super(Effect.ADJUSTS_CLUSTER, """
                Add a node as a voter
                Start the node first, with raftd --id ID --join HOST:PORT. This command checks that
                the node answers, adds it as a learner (a member that does not vote), waits until it
                has caught up, and then makes it a voter.
                Prints 'unchanged' if the node is already a member with that address and role. Exit
                code 11 means that the node is a learner, but the change is not complete. Run the
                same command again to continue.
                $ raftctl member add n4                              n4 is waiting to join
                $ raftctl member add n4 10.0.0.4:7001
                $ raftctl member add n4=10.0.0.4:7001                the same
                $ raftctl member add n4 10.0.0.4:7001 --learner      n4 will not vote
                $ raftctl member add n4 10.0.0.4:7001 --no-wait      leave n4 a learner
                $ raftctl wait caught-up=n4 && raftctl member promote n4
                """);
    }

    @Override
    protected void run() {
        NodeAtAddress typed = NodeAtAddress.parse(idText.get(), addressText.get());
        String id = NodeId.parse(typed.name());
        Endpoint given = typed.address();
        try (ChangeRequester changes = new ChangeRequester(globals(), options)) {
            List<NodeView> sameId = changes.view().members().stream()
                    .filter(node -> id.equals(node.id()))
                    .toList();
            if (sameId.size() > 1) {
                // Two members share an id only while `member replace` is unfinished.
                changes.checkConflict(promotion(Name.newBuilder().setNode(id).build()));
            }
            Endpoint address = given != null ? given : knownAddress(changes.view(), id);
            MembersChanged result = sameId.isEmpty()
                    ? addNew(changes, id, address)
                    : resume(changes, sameId.getFirst(), address);
            String role = staysLearner() ? "learner" : "voter";
            changes.print(new ChangeDescription(id + " is a " + role + " now"), result);
        }
    }

    private Endpoint knownAddress(ClusterView view, String id) {
        Endpoint waiting = ProbedNode.waitingAddress(id, view, globals());
        if (waiting != null) {
            return waiting;
        }
        NodeView member = view.member(id);
        if (member == null) {
            throw Failure.usage(id + " is not waiting to join, so you must specify its address")
                    .withNext(
                            Step.run("member", "add", id, "HOST:PORT"),
                            Step.note("or start the node " + ProbedNode.howToStart(view)));
        }
        return MemberArguments.address(member.address());
    }

    private boolean staysLearner() {
        return learner.isSet() || noWait.isSet();
    }

    private MembersChanged addNew(ChangeRequester changes, String id, Endpoint address) {
        if (changes.view().member(address.toString()) != null) {
            // Another member has this address. That member may be down, so let the leader report
            // the conflict before we try to connect. The dry run needs the id of the new node's
            // disk. We do not know that id yet, so we use a random value.
            Name placeholder = MemberArguments.exactly(id, Uuids.bytes(UUID.randomUUID()));
            changes.checkConflict(ChangeRequester.addLearner(placeholder, address));
        }
        ProbedNode node = changes.newNode(id, address).checkCanJoin(changes, false);
        if (options.isDryRun()) {
            return withPromotion(changes, changes.plan(node.asLearner(false)), node.asMember(true));
        }
        try (JoinProcedure join = new JoinProcedure(globals(), changes, stallTimeout.get())) {
            return finish(join, node.name(), join.admit(node, node.asLearner(false)));
        }
    }

    /** Performs the remaining steps, if any, for a node that is already a member. */
    private MembersChanged resume(ChangeRequester changes, NodeView member, Endpoint address) {
        Name name = MemberArguments.exactly(member);
        changes.checkDisk(member);
        changes.checkAddress(member, address);
        if (member.isVoter() && staysLearner()) {
            changes.checkConflict(ChangeRequester.addLearner(name, address));
        }
        if (!member.isReachable()) {
            globals().say(member.id() + " is a member, but does not answer: " + member.error());
            globals().say("  next: " + SuggestedCommands.of(globals()).address(Step.run("doctor")));
        }
        if (member.isVoter()) {
            return changes.confirmVoter(member);
        }
        // The autopilot would promote a learner that it has added, unless it is told otherwise.
        MembersChanged kept = staysLearner()
                ? changes.attempt(ChangeRequester.addLearner(name, address))
                : changes.unchanged();
        if (noWait.isSet()) {
            return kept;
        }
        ProbedNode node = tryConnect(changes.view(), member.name(), address);
        if (node != null && !node.checkId(name.getNode()).name().equals(name)) {
            changes.checkConflict(node.asLearner(false));
        }
        if (options.isDryRun()) {
            return withPromotion(changes, kept, MemberArguments.info(member, true));
        }
        try (JoinProcedure join = new JoinProcedure(globals(), changes, stallTimeout.get())) {
            join.track(name);
            return finish(join, name, kept);
        }
    }

    /**
     * Fetches the status of the node at the address, or returns null if no node answers. A missing
     * answer is not an error, because the learner may come back while we wait for it to catch up.
     */
    private @Nullable ProbedNode tryConnect(ClusterView view, String id, Endpoint address) {
        try {
            return ProbedNode.at(id, address, view, globals());
        } catch (Failure e) {
            return null;
        }
    }

    /** Waits for the learner and promotes it, unless the options skip these steps. */
    private MembersChanged finish(JoinProcedure join, Name name, MembersChanged admitted) {
        if (!staysLearner()) {
            return join.complete(promotion(name));
        }
        if (!noWait.isSet()) {
            join.await();
        }
        return admitted;
    }

    private static ChangeMembers.Builder promotion(Name name) {
        return ChangeMembers.newBuilder().setPromote(name);
    }

    /**
     * Adjusts the result of a dry run to count the learner as a voter. This is computed here,
     * because the leader rejects even a dry run of the promotion until the learner has caught up.
     */
    private MembersChanged withPromotion(
            ChangeRequester changes, MembersChanged plan, MemberInfo voter) {
        return staysLearner()
                ? plan
                : changes.estimate(node -> false, voter).toBuilder()
                        .addAllChecks(plan.getChecksList())
                        .build();
    }
}
