package io.raftctl.member;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.NodeId;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.ChangeMembers.Name;
import io.raftd.protocol.wire.ChangeMembers.Seat;
import io.raftd.protocol.wire.MembersChanged;
import io.raftd.text.Phrases;
import io.raftd.text.TypedText;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * {@code raftctl member reconfigure} replaces the whole membership in one change. The listed nodes
 * become the voters, and all other members are removed. Before that change, new nodes join as
 * learners and catch up.
 */
final class MemberReconfigureCommand extends Verb implements Callable<Integer> {
    private String list = "";

    private final JoinTimeouts timeouts = new JoinTimeouts();

    private final ChangeOptions options = new ChangeOptions();

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Set all voters in one step",
                "New nodes first join as learners and catch up. Every voter or learner that"
                        + " you do not list is removed for good. The command names these"
                        + " members and asks for confirmation.",
                "Prints 'unchanged' if the members are already as listed. Exit code 11"
                        + " means that the new nodes are learners, but the change is not complete."
                        + " Run the same command again to continue.");
        syntax.parameter("ID=ADDR,...")
                .about("all voters with their addresses")
                .takes(String.class, value -> list = value);
        timeouts.describe(syntax);
        options.describe(syntax);
        syntax.examples(
                "raftctl member reconfigure n1=10.0.0.1:7001,n2=10.0.0.2:7001,n4=10.0.0.4:7001",
                "raftctl member reconfigure n1=10.0.0.1:7001 --dry-run");
    }

    @Override
    public Integer call() {
        Map<String, Endpoint> wanted = parse(list);
        try (ChangeRequester changes = new ChangeRequester(globals(), options)) {
            List<ProbedNode> joiningNodes = joiningNodes(changes, wanted);
            List<Name> learners = changes.view().members().stream()
                    .filter(node -> node.isLearner() && wanted.containsKey(node.name()))
                    .map(MemberArguments::exactly)
                    .toList();
            List<NodeView> leaving = changes.view().members().stream()
                    .filter(node -> !wanted.containsKey(node.name()))
                    .toList();
            ChangeDescription description = description(changes.view(), wanted, leaving);
            String question = question(wanted, leaving);
            if (joiningNodes.isEmpty() && (learners.isEmpty() || options.isDryRun())) {
                return changes.confirmAndExecute(request(wanted), description, question);
            }
            if (options.isDryRun()) {
                joiningNodes.forEach(node -> changes.plan(node.asLearner(false, leaving)));
                changes.print(description, estimate(changes, wanted, joiningNodes));
                return 0;
            }
            changes.confirm(description, estimate(changes, wanted, joiningNodes), question);
            try (JoinProcedure join = timeouts.startJoin(globals(), changes)) {
                learners.forEach(join::track);
                joiningNodes.forEach(node -> join.admit(node, node.asLearner(false, leaving)));
                changes.print(description, join.complete(request(wanted)));
                return 0;
            }
        }
    }

    private static Map<String, Endpoint> parse(String list) {
        Map<String, Endpoint> wanted = new LinkedHashMap<>();
        // Reject an empty item, which may come from an unset shell variable. If the item were
        // skipped, the voter that it was meant to name would be removed.
        for (String part : TypedText.strictItems(list)) {
            int equals = part.indexOf('=');
            if (equals < 0) {
                throw Failure.usage("'" + part + "' is not ID=HOST:PORT")
                        .withNext("list all voters, such as n1=10.0.0.1:7001,n2=10.0.0.2:7001");
            }
            String id = NodeId.parse(part.substring(0, equals));
            Endpoint address = MemberArguments.address(part.substring(equals + 1));
            if (wanted.containsValue(address)) {
                throw Failure.usage(address + " is named twice")
                        .withNext("give each voter its own address");
            }
            if (wanted.put(id, address) != null) {
                throw Failure.usage(id + " is named twice").withNext("list each voter once");
            }
        }
        return wanted;
    }

    /** Contacts and verifies each listed node that is not yet a member. */
    private List<ProbedNode> joiningNodes(ChangeRequester changes, Map<String, Endpoint> wanted) {
        List<ProbedNode> joiningNodes = new ArrayList<>();
        wanted.forEach((id, address) -> {
            changes.checkDisk(changes.view().member(id));
            if (changes.view().members().stream().noneMatch(node -> id.equals(node.id()))) {
                joiningNodes.add(ProbedNode.at(id, address, changes.view(), globals())
                        .checkId(id)
                        .checkCanJoin(changes, false));
            }
        });
        return joiningNodes;
    }

    private static ChangeMembers.Builder request(Map<String, Endpoint> wanted) {
        ChangeMembers.Reconfigure.Builder request = ChangeMembers.Reconfigure.newBuilder();
        wanted.forEach((id, address) -> request.addVoters(Seat.newBuilder()
                .setMember(Name.newBuilder().setNode(id))
                .setAddress(address.toString())));
        return ChangeMembers.newBuilder().setReconfigure(request);
    }

    private static ChangeDescription description(
            ClusterView view, Map<String, Endpoint> wanted, List<NodeView> leaving) {
        String done = wanted.size() == 1 ? " is the only member now" : " are the only members now";
        return new ChangeDescription(
                Phrases.and(wanted.keySet()) + done,
                leaving.stream()
                        .map(node -> MemberArguments.described(view, node) + " is removed for good")
                        .toList());
    }

    private static String question(Map<String, Endpoint> wanted, List<NodeView> leaving) {
        String names = Phrases.and(leaving.stream().map(NodeView::name).toList());
        return "Make " + Phrases.and(wanted.keySet())
                + (wanted.size() == 1 ? " the only voter" : " the voters")
                + (leaving.isEmpty() ? "?" : ", and remove " + names + " for good?");
    }

    private static MembersChanged estimate(
            ChangeRequester changes, Map<String, Endpoint> wanted, List<ProbedNode> joiningNodes) {
        return changes.estimate(node -> wanted.containsKey(node.name()), joiningNodes);
    }
}
