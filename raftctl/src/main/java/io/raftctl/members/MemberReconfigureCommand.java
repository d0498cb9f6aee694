package io.raftctl.members;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Option;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.NodeId;
import io.raftd.protocol.wire.MembersChanged;
import io.raftd.text.Phrases;
import io.raftd.text.TypedText;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code raftctl member reconfigure} brings the cluster to the listed voters and learners. */
final class MemberReconfigureCommand extends Verb {
    private final Value<String> voterList =
            syntax.text("ID=ADDR,...", "all voters with their addresses").required();
    private final Option<String> learnerList = syntax.text("--learners ID=ADDR,...", """
            all learners with their addresses; by default, there are none
            """);
    private final Value<Duration> stallTimeout = SharedOptions.joinStall(syntax);
    private final ChangeOptions options = new ChangeOptions(syntax);

    MemberReconfigureCommand() {
        super(Effect.CHANGES_CLUSTER, """
                Bring the cluster to a list of members
                Adds, promotes, demotes and moves members as needed, and replaces those that run on
                an empty disk. Every voter or learner that you do not list is removed for good. The
                command shows these steps and asks for confirmation. A dry run works before the new
                nodes run.
                Prints 'unchanged' if the members are already as listed. Exit code 11 means that the
                change is not complete. Run the same command again to continue.
                $ raftctl member reconfigure n1=10.0.0.1:7001,n2=10.0.0.2:7001,n4=10.0.0.4:7001
                $ raftctl member reconfigure n1=10.0.0.1:7001 --learners n2=10.0.0.2:7001
                $ raftctl member reconfigure n1=10.0.0.1:7001 --dry-run
                """);
    }

    @Override
    protected void run() {
        Map<String, Endpoint> wanted = new LinkedHashMap<>();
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
            wanted.forEach((id, address) -> change.want(id, address, voters.contains(id)));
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

    private static void parse(String list, Map<String, Endpoint> wanted) {
        // Reject an empty item, which may come from an unset shell variable. If the item were
        // skipped, the member that it was meant to name would be removed.
        for (String part : TypedText.strictItems(list)) {
            int equals = part.indexOf('=');
            if (equals < 0) {
                throw Failure.usage("'" + part + "' is not ID=HOST:PORT")
                        .withNext("list the members, such as n1=10.0.0.1:7001,n2=10.0.0.2:7001");
            }
            String id = NodeId.parse(part.substring(0, equals));
            Endpoint address = MemberArguments.address(part.substring(equals + 1));
            if (wanted.containsValue(address)) {
                throw Failure.usage(address + " is named twice")
                        .withNext("give each member its own address");
            }
            if (wanted.put(id, address) != null) {
                throw Failure.usage(id + " is named twice").withNext("list each member once");
            }
        }
    }

    private static String question(List<String> voters, List<MemberStep> steps) {
        return "Make " + Phrases.and(voters)
                + (voters.size() == 1 ? " the only voter" : " the voters")
                + clause(steps, MemberStep.Action.REPLACE, ", and give up the old disk of %s")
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
