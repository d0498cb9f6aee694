package io.raftctl.member;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cluster.ClusterProbe;
import io.raftd.client.ClusterClient;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.client.view.Quorum;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.MembersChanged;
import io.raftd.text.Step;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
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
    private @Nullable Long ifConfig;

    /** Probes the cluster. Fails if no node answers or no cluster has formed. */
    public ChangeRequester(Globals globals, ChangeOptions options) {
        this.globals = globals;
        this.options = options;
        this.ifConfig = options.ifConfig();
        Duration timeout = globals.timeout(Globals.REQUEST_TIMEOUT);
        this.probe = new ClusterProbe(globals, timeout);
        try {
            this.view = requireFormed(probe.view(ClusterProbe.MAX_LAG, timeout));
        } catch (Failure e) {
            probe.close();
            throw e;
        }
    }

    /** Returns the view, or fails if no cluster has formed yet. */
    public static ClusterView requireFormed(ClusterView seen) {
        if (seen.clusterId() == null) {
            throw new Failure(ErrorCode.NO_QUORUM, seen.reasons().get(0).message())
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

    /**
     * Sends the change, honoring {@code --dry-run}. Prints the result and returns the exit code.
     */
    int execute(ChangeMembers.Builder change, ChangeDescription description) {
        print(description, attempt(change));
        return 0;
    }

    /**
     * Like {@link #execute}, but returns the result instead of printing it. Fails if the leader
     * refuses the change.
     */
    public MembersChanged attempt(ChangeMembers.Builder change) {
        return options.isDryRun() ? plan(change) : request(change);
    }

    /** Shows the result of a dry run, asks the user to confirm, and then calls {@link #execute}. */
    int confirmAndExecute(
            ChangeMembers.Builder change, ChangeDescription description, String question) {
        if (options.isDryRun() || globals.confirmation().isGiven()) {
            return execute(change, description);
        }
        MembersChanged plan = plan(change);
        if (plan.getUnchanged()) {
            print(description, plan);
            return 0;
        }
        confirm(description, plan, question);
        ifConfig = plan.getConfigIndex();
        return execute(change, description);
    }

    /** Shows the plan and asks the question, unless {@code --yes} was given. */
    void confirm(ChangeDescription description, MembersChanged plan, String question) {
        globals.confirmation().ask(question, description.plan(plan).toArray(String[]::new));
    }

    /**
     * Returns the plan for a change with several steps. The caller estimates the final quorum,
     * because the leader plans only one step at a time.
     */
    MembersChanged estimate(Quorum after) {
        return currentMembers()
                .setBefore(quorum(count(NodeView::isVoter)))
                .setAfter(quorum(after))
                .build();
    }

    /** Returns how many members are selected, and how many of those members are up. */
    Quorum count(Predicate<NodeView> selected) {
        List<NodeView> nodes = view.members().stream().filter(selected).toList();
        return new Quorum(
                nodes.size(), (int) nodes.stream().filter(ChangeRequester::isUp).count());
    }

    /**
     * Returns whether a member answers the leader. If there is no leader, returns whether the
     * member answers this client.
     */
    static boolean isUp(NodeView node) {
        return node.progress() == null ? node.isReachable() : node.progress().reachable();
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
                    .withDetails(List.of("cannot ask the leader why: " + e.getMessage()))
                    .withNext(Step.run("member", "list"));
        }
    }

    /**
     * If {@code address} differs from the member's configured address, asks the leader to check for
     * a conflict.
     */
    void checkAddress(NodeView member, @Nullable Endpoint address) {
        if (address != null && !member.address().equals(address.toString())) {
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

    /**
     * Makes the change. {@code --if-config} holds the configuration index that the user expects.
     * That condition applies only to a command's first change, because the first change makes the
     * index out of date.
     */
    MembersChanged request(ChangeMembers.Builder change) {
        MembersChanged done = send(conditional(change));
        ifConfig = null;
        return done;
    }

    private ChangeMembers.Builder conditional(ChangeMembers.Builder change) {
        ChangeMembers.Builder full = change.clone().setForce(options.isForced());
        return ifConfig == null ? full : full.setIfConfig(ifConfig);
    }

    /** Makes the change through the given client instead of the probe's client. */
    MembersChanged send(ClusterClient client, ChangeMembers.Builder change) {
        return call(client, conditional(change));
    }

    private MembersChanged send(ChangeMembers.Builder change) {
        return call(probe.client(), change);
    }

    private MembersChanged call(ClusterClient client, ChangeMembers.Builder change) {
        MembersChanged result =
                Failure.check(client.changeMembers(change.build())).response().getMembersChanged();
        if (!change.getDryRun() && !result.getUnchanged()) {
            globals.invocation().changed();
        }
        return result;
    }

    void print(ChangeDescription description, MembersChanged changed) {
        globals.output().print(new ChangeDocument(description, options.isDryRun(), changed));
        if (!options.isDryRun()) {
            EndpointAdvice.give(globals, view, changed);
        }
    }

    /** Builds an "unchanged" result without asking the leader. */
    MembersChanged unchanged() {
        return currentMembers().setUnchanged(true).build();
    }

    /** Builds a result that lists the members and the quorum of {@link #view()}. */
    MembersChanged.Builder currentMembers() {
        Quorum quorum = view.quorum();
        MembersChanged.Quorum count = quorum(quorum == null ? new Quorum(0, 0) : quorum);
        MembersChanged.Builder seen =
                MembersChanged.newBuilder().setBefore(count).setAfter(count);
        if (view.configIndex() != null) {
            seen.setConfigIndex(view.configIndex());
        }
        for (NodeView node : view.members()) {
            MemberInfo.Builder info = MemberInfo.newBuilder()
                    .setNode(node.name())
                    .setDisk(MemberArguments.disk(node.diskId()))
                    .setAddress(node.address())
                    .setVoter(node.isVoter());
            if (node.isVoter()) {
                seen.addVoters(info);
            } else {
                seen.addLearners(info);
            }
        }
        return seen;
    }

    static MembersChanged.Quorum quorum(Quorum quorum) {
        return MembersChanged.Quorum.newBuilder()
                .setVoters(quorum.voters())
                .setNeeded(quorum.needed())
                .setReachable(quorum.reachable())
                .setCanLose(quorum.canLose())
                .build();
    }

    @Override
    public void close() {
        probe.close();
    }
}
