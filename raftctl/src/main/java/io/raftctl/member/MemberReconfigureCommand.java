package io.raftctl.member;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Quorum;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.ChangeMembers.Name;
import io.raftd.protocol.wire.ChangeMembers.Seat;
import io.raftd.protocol.wire.MembersChanged;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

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
                "Makes these nodes the voters, and nobody else a member, in one step.",
                "New ones follow first, until they have caught up. Who is not listed"
                        + " leaves for good, "
                        + "learners too: each is named before it asks.",
                "'unchanged' when it is so already. Exit code 11: new ones follow, but do not vote "
                        + "yet; the same command again goes on.");
        syntax.parameter("ID=ADDR,...")
                .about("all voters, and their addresses")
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
            List<JoiningNode> joiningNodes = joiningNodes(changes, wanted);
            List<Name> learners = changes.view().members().stream()
                    .filter(node -> node.isLearner() && wanted.containsKey(node.name()))
                    .map(MemberArguments::exactly)
                    .toList();
            ChangeDescription description = description(changes.view(), wanted);
            if (joiningNodes.isEmpty() && (learners.isEmpty() || options.isDryRun())) {
                return changes.confirmAndExecute(request(wanted), description);
            }
            if (options.isDryRun()) {
                changes.print(description, plan(changes, wanted, joiningNodes));
                return 0;
            }
            globals().confirm(description.toDo());
            try (JoinProcedure join = timeouts.startJoin(globals(), changes)) {
                learners.forEach(join::track);
                joiningNodes.forEach(node -> join.admit(node, false));
                changes.print(description, join.complete(request(wanted)));
                return 0;
            }
        }
    }

    private static Map<String, Endpoint> parse(String list) {
        Map<String, Endpoint> wanted = new LinkedHashMap<>();
        for (String part : list.split(",", -1)) {
            int equals = part.indexOf('=');
            if (equals < 0) {
                throw Failure.usage("'" + part + "' is not ID=HOST:PORT");
            }
            String id = MemberArguments.id(part.substring(0, equals));
            Endpoint address = MemberArguments.address(part.substring(equals + 1));
            if (wanted.containsValue(address)) {
                throw Failure.usage(address + " is named twice");
            }
            if (wanted.put(id, address) != null) {
                throw Failure.usage(id + " is named twice");
            }
        }
        return wanted;
    }

    /** Contacts and verifies each listed node that is not yet a member. */
    private List<JoiningNode> joiningNodes(ChangeRequester changes, Map<String, Endpoint> wanted) {
        List<JoiningNode> joiningNodes = new ArrayList<>();
        wanted.forEach((id, address) -> {
            if (changes.view().members().stream().noneMatch(node -> id.equals(node.id()))) {
                joiningNodes.add(JoiningNode.at(address, globals())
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

    private static ChangeDescription description(ClusterView view, Map<String, Endpoint> wanted) {
        String voters = String.join(", ", wanted.keySet()) + " the voters";
        String leaving = view.members().stream()
                .filter(node -> !wanted.containsKey(node.name()))
                .map(node -> MemberArguments.described(view, node))
                .collect(Collectors.joining(", "));
        return leaving.isEmpty()
                ? new ChangeDescription("make " + voters, "made " + voters)
                : new ChangeDescription(
                        "make " + voters + ", and remove " + leaving,
                        "made " + voters + ", and removed " + leaving);
    }

    /**
     * Builds the result of a dry run. The leader can check only the first step, which adds the
     * learners. The final quorum is therefore estimated here, by counting the listed nodes that are
     * reachable now.
     */
    private static MembersChanged plan(
            ChangeRequester changes, Map<String, Endpoint> wanted, List<JoiningNode> joiningNodes) {
        MembersChanged.Builder plan = changes.currentMembers();
        for (JoiningNode joining : joiningNodes) {
            plan.setBefore(changes.plan(joining.asLearner(false)).getBefore());
        }
        int reachable = joiningNodes.size();
        for (NodeView node : changes.view().members()) {
            Endpoint address = wanted.get(node.name());
            boolean stays = address != null && address.toString().equals(node.address());
            NodeView.Progress progress = node.progress();
            reachable += stays && progress != null && progress.reachable() ? 1 : 0;
        }
        return plan.setAfter(ChangeRequester.quorum(new Quorum(wanted.size(), reachable)))
                .build();
    }
}
