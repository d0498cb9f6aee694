package io.raftctl.members;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.diagnosis.FindingCode;
import io.raftctl.cluster.diagnosis.MemberAdvice;
import io.raftctl.cluster.diagnosis.MemberLookup;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.MembersChanged;
import io.raftd.protocol.wire.Status;
import io.raftd.quorum.Fitness;
import io.raftd.quorum.Margin;
import io.raftd.quorum.Voters;
import io.raftd.text.HostPort;
import io.raftd.text.Step;
import io.raftd.tls.CertificateClaims;
import io.raftd.tls.TlsCredentials;
import io.raftd.tls.TlsException;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends configuration changes to the leader and prints the results. The leader decides whether a
 * change is allowed.
 */
public final class ChangeRequester implements Closeable {
    private final Globals globals;
    private final ChangeOptions options;
    private final ClusterProbe probe;
    private final ClusterView view;
    private final Set<String> warnings = new LinkedHashSet<>();
    private final List<ProbedNode> newNodes = new ArrayList<>();
    private ClusterView latest;
    private @Nullable Long ifConfig;

    /** The final voters of the last {@link #estimate}, or null. */
    private @Nullable Voters<NodeView> estimated;

    /** Probes the cluster. Fails if no node answers or no cluster has formed. */
    public ChangeRequester(Globals globals, ChangeOptions options) {
        // A member's address is stored without its scheme, so the demand for TLS is met here.
        globals.invocation().arguments().stream()
                .filter(Endpoint::mentionsHttps)
                .forEach(globals.connection().tls()::requireFor);
        this.globals = globals;
        this.options = options;
        this.ifConfig = options.ifConfig();
        this.probe = new ClusterProbe(globals);
        try {
            this.view = requireFormed(probe.view(Inquiry.STATUS));
        } catch (Failure e) {
            probe.close();
            throw e;
        }
        latest = view;
    }

    /** Returns the view, or fails if no cluster has formed yet. */
    public static ClusterView requireFormed(ClusterView seen) {
        if (seen.clusterId() == null) {
            throw new Failure(
                            ErrorCode.NO_QUORUM,
                            Assessment.of(seen).reasonTexts().getFirst())
                    .withNext(Step.run("doctor"));
        }
        return seen;
    }

    ClusterProbe probe() {
        return probe;
    }

    /** Returns the cluster as it was when this requester was created. */
    public ClusterView view() {
        return view;
    }

    public boolean isDryRun() {
        return options.isDryRun();
    }

    boolean isForced() {
        return options.isForced();
    }

    /**
     * Returns whether this command has the certificate of a node with the member's id. It then has
     * no rights while no member has that id.
     */
    boolean usesCertificateOf(NodeView member) {
        TlsCredentials own = globals.connection().tls().credentials();
        try {
            return own != null
                    && !own.chain().isEmpty()
                    && member.name()
                            .equals(CertificateClaims.of(own.chain().getFirst()).node());
        } catch (TlsException e) {
            throw new Failure(ErrorCode.DENIED, String.valueOf(e.getMessage()));
        }
    }

    /** Fails if the removal of these members would keep this command from its further steps. */
    void checkKeepsRights(List<NodeView> removedFirst) {
        for (NodeView member : removedFirst) {
            if (removedFirst.containsAll(view.allCalled(member.name()))
                    && usesCertificateOf(member)) {
                throw new Failure(
                                ErrorCode.REFUSED,
                                "this command uses the certificate of " + member.name()
                                        + ", which would lose its access when that node is"
                                        + " removed partway through the change")
                        .unchanged()
                        .withNext("run the command on another node, or use an admin's certificate");
            }
        }
    }

    /** Contacts a node that is to join, and checks its id. Only a dry run can do without it. */
    ProbedNode newNode(String id, Endpoint address) {
        ProbedNode node = isDryRun()
                ? ProbedNode.orAssumed(id, address, view, globals)
                : ProbedNode.at(id, address, view, globals);
        newNodes.add(node.checkId(id));
        return node;
    }

    /**
     * Sends the change, honoring {@code --dry-run}. Prints the result and returns the exit code.
     */
    void execute(ChangeMembers.Builder change, ChangeDescription description) {
        print(description, attempt(change));
    }

    /**
     * Like {@link #execute}, but returns the result instead of printing it. Fails if the leader
     * refuses the change.
     */
    public MembersChanged attempt(ChangeMembers.Builder change) {
        return options.isDryRun() ? plan(change) : request(change);
    }

    /** Shows the result of a dry run, asks the user to confirm, and then calls {@link #execute}. */
    void confirmAndExecute(
            ChangeMembers.Builder change, ChangeDescription description, String question) {
        if (options.isDryRun() || globals.confirmation().isGiven()) {
            execute(change, description);
            return;
        }
        MembersChanged plan = plan(change);
        if (plan.getUnchanged()) {
            print(description, plan);
            return;
        }
        confirm(description, plan, question);
        ifConfig = plan.getConfigIndex();
        execute(change, description);
    }

    /** Shows the plan and asks the question, unless {@code --yes} was given. */
    void confirm(ChangeDescription description, MembersChanged plan, String question) {
        globals.confirmation()
                .ask(
                        question,
                        description
                                .plan(plan, zones(plan, true), steps(plan))
                                .toArray(String[]::new));
    }

    /**
     * Returns the plan for a change with several steps. This estimates the final margin, because
     * the leader plans only one step at a time. A plan that is shown afterwards describes the zones
     * of these final voters.
     *
     * @param after the final members. The {@linkplain #newNode new ones} are assumed to work.
     */
    MembersChanged estimate(List<MemberInfo> after, List<AddressChange> moves) {
        MembersChanged.Builder plan = currentMembers().clearVoters().clearLearners();
        after.forEach(member -> add(plan, member));
        Voters<NodeView> later = view.voters();
        List<NodeView> next = new ArrayList<>();
        for (NodeView member : view.members()) {
            if (plan.getVotersList().stream()
                    .anyMatch(voter ->
                            voter.getDisk().equals(MemberArguments.disk(member.diskId())))) {
                next.add(member);
            }
        }
        for (ProbedNode node : newNodes) {
            if (after.contains(node.asMember(true))
                    && MemberArguments.find(view, node.name()) == null) {
                NodeView joiner = outsider(node.id(), node.diskId(), node.status());
                next.add(joiner);
                later = later.with(joiner);
            }
        }
        for (AddressChange move : moves) {
            later = move.answers() ? later.with(move.member()) : later.without(move.member());
        }
        estimated = later.changingTo(next).changed();
        return plan.setAfter(quorum(estimated.margin())).build();
    }

    /** Returns the plan in which these members leave, and the given one joins or gets its role. */
    MembersChanged estimate(Predicate<NodeView> leaving, MemberInfo changed) {
        Stream<MemberInfo> others = view.members().stream()
                .filter(leaving.negate())
                .map(node -> MemberArguments.info(node, node.isVoter()))
                .filter(member -> !member.getDisk().equals(changed.getDisk()));
        return estimate(Stream.concat(others, Stream.of(changed)).toList(), List.of());
    }

    private List<MemberStep> steps(MembersChanged changed) {
        return changed.getUnchanged()
                ? List.of()
                : MemberStep.between(
                        MemberStep.members(currentMembers().build()), MemberStep.members(changed));
    }

    private static NodeView outsider(String id, @Nullable String disk, @Nullable Status status) {
        return NodeView.of(id, id, disk, NodeView.Membership.NONE, status);
    }

    private ZoneChange zones(MembersChanged changed, boolean isPlan) {
        if (isPlan && estimated != null) {
            return ZoneChange.of(view.voters(), estimated);
        }
        List<NodeView> next = changed.getVotersList().stream().map(this::seen).toList();
        return ZoneChange.of(view.voters(), latest.voters().changingTo(next).changed());
    }

    /** A voter that somebody else has added since the last poll counts as down. */
    private NodeView seen(MemberInfo voter) {
        String disk = MemberArguments.diskId(voter.getDisk());
        return latest.members().stream()
                .filter(member -> Objects.equals(member.diskId(), disk))
                .findFirst()
                .orElseGet(() -> outsider(voter.getNode(), disk, null));
    }

    /** Fails if another data directory answers under the member's name. */
    void checkDisk(@Nullable NodeView member) {
        if (member != null
                && (MemberLookup.hasLostDisk(view, member) || hasNamesakeInItsPlace(member))) {
            List<Step> steps = new MemberAdvice(view).unreachable(member, true);
            throw new Failure(
                            ErrorCode.REFUSED,
                            member.name() + " is already a "
                                    + (member.isVoter() ? "voter" : "learner")
                                    + ", but is registered with a different disk")
                    .withNext(steps.isEmpty() ? List.of(Step.run("doctor")) : steps);
        }
    }

    /** That node may be a neighbour's, so the member's disk need not be lost. */
    private boolean hasNamesakeInItsPlace(NodeView member) {
        return !member.isReachable()
                && view.nodes().stream()
                        .anyMatch(node -> node.isReachable()
                                && node.name().equals(member.id())
                                && HostPort.same(node.address(), member.address()));
    }

    /** Polls the cluster again, so that the next change is checked against its present state. */
    ClusterView lookAgain() {
        latest = probe.view(Inquiry.STATUS.evenIfUnanswered());
        return latest;
    }

    /** Asks the leader for a dry run. Fails if the leader would refuse the change. */
    MembersChanged plan(ChangeMembers.Builder change) {
        return send(conditional(change).setDryRun(true));
    }

    /**
     * Lets the leader check a change that seems to conflict with the current membership. The check
     * is a dry run. Returns normally only if the leader would accept the change.
     *
     * @throws Failure with the code {@code REFUSED}, if the leader rejects the change or no leader
     *     can check it
     */
    void checkConflict(ChangeMembers.Builder change) {
        try {
            send(change.clone().setDryRun(true));
        } catch (Failure e) {
            if (e.code() == ErrorCode.REFUSED) {
                throw e;
            }
            throw new Failure(
                            ErrorCode.REFUSED,
                            "the id or address conflicts with the current members",
                            e.endpoints())
                    .withDetails(
                            List.of("cannot get the details from the leader: " + e.getMessage()))
                    .withNext(Step.run("member", "list"));
        }
    }

    /**
     * If {@code address} differs from the member's configured address, asks the leader to check for
     * a conflict.
     */
    void checkAddress(NodeView member, @Nullable Endpoint address) {
        if (address != null && !MemberArguments.isAt(member.address(), address)) {
            checkConflict(addLearner(MemberArguments.exactly(member), address));
        }
    }

    /** Builds the request that adds a replica as a learner. */
    static ChangeMembers.Builder addLearner(ChangeMembers.Name replica, Endpoint address) {
        ChangeMembers.Builder change = ChangeMembers.newBuilder();
        change.getAddLearnerBuilder()
                .getMemberBuilder()
                .setNode(replica.getNode())
                .setDisk(replica.getDisk())
                .setAddress(address.toString());
        return change;
    }

    static ChangeMembers.Builder removal(NodeView member) {
        return ChangeMembers.newBuilder().setRemove(MemberArguments.exactly(member));
    }

    /**
     * Makes the change. {@code --if-config} holds the configuration index that the user expects.
     * That condition applies only to a command's first change, because the first change makes the
     * index out of date.
     */
    MembersChanged request(ChangeMembers.Builder change) {
        return send(conditional(change));
    }

    private ChangeMembers.Builder conditional(ChangeMembers.Builder change) {
        ChangeMembers.Builder full =
                change.clone().setForce(change.getForce() || options.isForced());
        return ifConfig == null ? full : full.setIfConfig(ifConfig);
    }

    /** Makes the change through the given client instead of the probe's client. */
    MembersChanged send(ClusterClient client, ChangeMembers.Builder change) {
        return call(client, conditional(change));
    }

    private MembersChanged send(ChangeMembers.Builder change) {
        if (change.getForce() || !hasHiddenFaults()) {
            return call(probe.client(), change);
        }
        MembersChanged plan = call(probe.client(), change.clone().setDryRun(true));
        List<String> disks = plan.getVotersList().stream()
                .map(voter -> MemberArguments.diskId(voter.getDisk()))
                .toList();
        Voters<NodeView> during = latest.voters()
                .changingTo(latest.members().stream()
                        .filter(node -> disks.contains(node.diskId()))
                        .toList());
        if (!plan.getUnchanged() && !during.canCommit()) {
            throw new Failure(ErrorCode.REFUSED, "this change would stop all writes")
                    .withDetails(Assessment.of(latest).reasonTexts())
                    .withNext(Step.run("doctor"), Step.note("--force overrides this check"));
        }
        return (change.getDryRun() ? plan : call(probe.client(), change))
                .toBuilder()
                        .setBefore(quorum(latest.voters().margin()))
                        .setAfter(quorum(during.changed().margin()))
                        .build();
    }

    /** Returns whether the reports show faults of which the leader may not know. */
    private boolean hasHiddenFaults() {
        return latest.leader() != null
                && (Assessment.of(latest).has(FindingCode.NO_CONNECTION)
                        || latest.members().stream()
                                .map(latest::fitness)
                                .anyMatch(
                                        EnumSet.of(
                                                Fitness.STALLED,
                                                Fitness.DISK_STALLED,
                                                Fitness.DISK_FULL)::contains));
    }

    private MembersChanged call(ClusterClient client, ChangeMembers.Builder change) {
        MembersChanged result =
                Failure.check(client.changeMembers(change.build())).response().getMembersChanged();
        if (!change.getDryRun() && !result.getUnchanged()) {
            globals.invocation().changed();
            ifConfig = null;
        }
        return result;
    }

    /** Tells the user of a drawback that does not stop the change. JSON has it in the result. */
    void warn(String drawback) {
        if (warnings.add(drawback) && !globals.format().isJson()) {
            globals.warn("Warning: " + drawback);
        }
    }

    void print(ChangeDescription description, MembersChanged changed) {
        boolean dryRun = options.isDryRun();
        globals.output()
                .print(new ChangeDocument(
                        description,
                        dryRun,
                        changed,
                        zones(changed, dryRun),
                        steps(changed),
                        newNodes.stream()
                                .filter(ProbedNode::isAssumed)
                                .map(ProbedNode::id)
                                .toList(),
                        List.copyOf(warnings)));
        if (!dryRun) {
            EndpointAdvice.give(globals, view, changed);
        }
    }

    /** Returns "unchanged" for a voter. Unless the view proves that, the leader must confirm it. */
    MembersChanged confirmVoter(NodeView voter) {
        return view.hasCommittedMembers()
                ? unchanged()
                : attempt(ChangeMembers.newBuilder().setPromote(MemberArguments.exactly(voter)));
    }

    /** Builds an "unchanged" result without asking the leader. */
    MembersChanged unchanged() {
        return currentMembers().setUnchanged(true).build();
    }

    /** Builds a result that lists the members and the quorum of {@link #view()}. */
    MembersChanged.Builder currentMembers() {
        MembersChanged.Quorum count = quorum(view.voters().margin());
        MembersChanged.Builder seen =
                MembersChanged.newBuilder().setBefore(count).setAfter(count);
        if (view.configIndex() != null) {
            seen.setConfigIndex(view.configIndex());
        }
        view.members().forEach(node -> add(seen, MemberArguments.info(node, node.isVoter())));
        return seen;
    }

    private static void add(MembersChanged.Builder result, MemberInfo member) {
        if (member.getVoter()) {
            result.addVoters(member);
        } else {
            result.addLearners(member);
        }
    }

    private static MembersChanged.Quorum quorum(Margin quorum) {
        return MembersChanged.Quorum.newBuilder()
                .setVoters(quorum.voters())
                .setNeeded(quorum.needed())
                .setReachable(quorum.working())
                .setCanLose(quorum.canLose())
                .build();
    }

    @Override
    public void close() {
        probe.close();
    }
}
