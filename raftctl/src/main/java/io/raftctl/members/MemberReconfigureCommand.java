package io.raftctl.members;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Option;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.NodeId;
import io.raftd.protocol.wire.MembersChanged;
import io.raftd.text.Phrases;
import io.raftd.text.TypedText;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code raftctl member reconfigure} brings the cluster to the listed voters and learners. */
final class MemberReconfigureCommand extends Verb {
    private final Value<String> voterList = syntax.text(
                    "ID=ADDR,...",
                    "the complete list of voters; ADDR is optional for members and for nodes"
                            + " that are waiting to join")
            .required();
    private final Option<String> learnerList = syntax.text("--learners ID=ADDR,...", """
            the complete list of learners, in the same format as the voters (default: none)
            """);
    private final Value<Duration> stallTimeout = SharedOptions.joinStall(syntax);
    private final ChangeOptions options = new ChangeOptions(syntax);

    MemberReconfigureCommand() {
        super(Effect.CHANGES_CLUSTER, """
                Change the membership to match a list
                Adds, promotes and demotes members as needed, updates their addresses, and replaces
                members that were restarted with an empty disk. Every voter or learner that you do
                not list is removed permanently. The command shows these steps and asks for
                confirmation. You can use --dry-run before you start the new nodes.
                Prints 'unchanged' if the members are already as listed. Exit code 11 means that the
                change is not complete. Run the same command again to continue.
                $ raftctl member reconfigure n1,n2,n4
                $ raftctl member reconfigure n1=10.0.0.1:7001,n2=10.0.0.2:7001,n4=10.0.0.4:7001
                $ raftctl member reconfigure n1=10.0.0.1:7001 --learners n2=10.0.0.2:7001
                $ raftctl member reconfigure n1=10.0.0.1:7001 --dry-run
                """);
    }

    @Override
    protected void run() {
        Map<String, @Nullable Endpoint> wanted = new LinkedHashMap<>();
        parse(voterList.get(), wanted);
        List<String> voters = List.copyOf(wanted.keySet());
        if (learnerList.get() != null) {
            parse(learnerList.get(), wanted);
        }
        String done = wanted.size() == 1 ? " is the only member now" : " are the only members now";
        ChangeDescription description =
                new ChangeDescription(Phrases.and(wanted.keySet()) + done, List.of(), true);
        try (ChangeRequester changes = new ChangeRequester(globals(), options)) {
            Reconfiguration change = new Reconfiguration(changes, globals());
            addresses(wanted, changes.view())
                    .forEach((id, address) -> change.want(id, address, voters.contains(id)));
            change.findLeavingVoters();
            String question = question(voters, change.steps());
            if (change.isOneChange()) {
                changes.confirmAndExecute(change.votersOnly(), description, question);
                return;
            }
            MembersChanged plan = change.plan();
            if (options.isDryRun() || plan.getUnchanged()) {
                changes.print(description, plan);
                return;
            }
            changes.confirm(description, plan, question);
            try (JoinProcedure join = new JoinProcedure(globals(), changes, stallTimeout.get())) {
                changes.print(description, change.run(join));
            }
        }
    }

    /** Adds the members of a list. One that is named only by its id gets no address. */
    private static void parse(String list, Map<String, @Nullable Endpoint> wanted) {
        // Reject an empty item, which may come from an unset shell variable. If the item were
        // skipped, the member that it was meant to name would be removed.
        for (String part : TypedText.strictItems(list)) {
            int equals = part.indexOf('=');
            if (equals < 0 && !NodeId.isValid(part)) {
                throw Failure.usage("'" + part + "' is neither ID nor ID=HOST:PORT")
                        .withNext("list the members, such as n1,n2,n4=10.0.0.4:7001");
            }
            String id = equals < 0 ? part : NodeId.parse(part.substring(0, equals));
            if (wanted.containsKey(id)) {
                throw Failure.usage(id + " is named twice").withNext("list each member once");
            }
            Endpoint address =
                    equals < 0 ? null : MemberArguments.address(part.substring(equals + 1));
            if (address != null) {
                checkUnused(address, wanted);
            }
            wanted.put(id, address);
        }
    }

    private static void checkUnused(Endpoint address, Map<String, ?> members) {
        if (members.containsValue(address)) {
            throw Failure.usage(address + " is named twice")
                    .withNext("give each member its own address");
        }
    }

    private Map<String, Endpoint> addresses(
            Map<String, @Nullable Endpoint> wanted, ClusterView view) {
        Map<String, Endpoint> addresses = new LinkedHashMap<>();
        wanted.forEach((id, typed) -> {
            Endpoint address = typed != null ? typed : knownAddress(id, view);
            checkUnused(address, addresses);
            addresses.put(id, address);
        });
        return addresses;
    }

    /** A waiting node with a member's id counts only if that member has stopped. */
    private Endpoint knownAddress(String id, ClusterView view) {
        NodeView member = view.allCalled(id).stream()
                .filter(node -> node.isReachable() || node.witness() != null)
                .findFirst()
                .orElse(null);
        if (member == null) {
            Endpoint waiting = ProbedNode.waitingAddress(id, view, globals());
            if (waiting != null) {
                return waiting;
            }
            member = view.member(id);
        }
        if (member == null) {
            throw Failure.usage(id + " is not a member, and is not waiting to join")
                    .unchanged()
                    .withNext("check the id, or add its address: " + id + "=HOST:PORT");
        }
        return MemberArguments.address(member.address());
    }

    private static String question(List<String> voters, List<MemberStep> steps) {
        return "Make " + Phrases.and(voters)
                + (voters.size() == 1 ? " the only voter" : " the voters")
                + clause(steps, MemberStep.Action.REPLACE, ", and discard the old disk of %s")
                + clause(steps, MemberStep.Action.REMOVE, ", and remove %s for good") + "?";
    }

    private static String clause(List<MemberStep> steps, MemberStep.Action action, String format) {
        List<String> ids = steps.stream()
                .filter(step -> step.action() == action)
                .map(MemberStep::id)
                .toList();
        return ids.isEmpty() ? "" : format.formatted(Phrases.and(ids));
    }
}
