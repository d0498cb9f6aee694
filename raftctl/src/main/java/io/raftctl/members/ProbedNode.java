package io.raftctl.members;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cluster.diagnosis.JoinerView;
import io.raftctl.cluster.diagnosis.SettingFindings;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.ClusterMemory;
import io.raftd.client.Outcome;
import io.raftd.names.MemberState;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Uuids;
import io.raftd.protocol.WireAdvice;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.ChangeMembers.Name;
import io.raftd.protocol.wire.Joiner;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.text.Advice;
import io.raftd.text.CopyAdvice;
import io.raftd.text.HostPort;
import io.raftd.text.ManualAction;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The address and reported status of a node that is about to join the cluster or move to a new
 * address. Commands use this record to verify the node before they change the membership.
 */
record ProbedNode(Endpoint address, Status status) {
    private static final Request QUERY =
            Request.newBuilder().setStatus(StatusQuery.getDefaultInstance()).build();

    private static final Duration BRIEFLY = Duration.ofSeconds(1);

    /**
     * Fetches the status of the node at the address. Retries until the request timeout, because the
     * node may still be starting. Members relay only to members, so from behind a tunnel it is
     * their report of the node that counts.
     */
    static ProbedNode at(String id, Endpoint address, ClusterView view, Globals globals) {
        return at(id, address, view, globals, globals.timeout(Globals.REQUEST_TIMEOUT));
    }

    /** Like {@link #at}, but makes up a node for a plan if nothing answers soon. */
    static ProbedNode orAssumed(String id, Endpoint address, ClusterView view, Globals globals) {
        try {
            return at(id, address, view, globals, globals.timeout(BRIEFLY));
        } catch (Failure e) {
            if (e.code() != ErrorCode.UNREACHABLE) {
                throw e;
            }
            UUID disk = UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8));
            return new ProbedNode(
                    address,
                    Status.newBuilder().setNode(id).setDisk(Uuids.bytes(disk)).build());
        }
    }

    /** Returns whether nothing is known of this node, because it does not run yet. */
    boolean isAssumed() {
        return status.getAddress().isEmpty();
    }

    private static ProbedNode at(
            String id, Endpoint address, ClusterView view, Globals globals, Duration timeout) {
        Status reported = isBehindTunnel(view) ? reported(view, address) : null;
        Outcome outcome = ask(address, reported == null ? timeout : BRIEFLY, globals);
        if (reported != null && outcome.code() == ErrorCode.UNREACHABLE) {
            return new ProbedNode(address, reported);
        }
        if (outcome.code() == ErrorCode.DENIED) {
            throw Failure.of(outcome);
        }
        if (!outcome.ok()) {
            List<String> causes = outcome.causes().stream()
                    .filter(cause -> cause.endpoint().equals(address))
                    .map(cause -> cause.cause())
                    .toList();
            throw new Failure(outcome.code(), id + " does not answer at " + address)
                    .withDetails(causes.isEmpty() ? List.of(outcome.message()) : causes)
                    .withNext(toReach(id, address, view));
        }
        return new ProbedNode(address, outcome.response().getStatus());
    }

    /** Returns the address at which a node with this id waits to join, or null if none does. */
    static @Nullable Endpoint waitingAddress(String id, ClusterView view, Globals globals) {
        List<String> addresses = JoinerView.all(view).stream()
                .filter(each -> each.id().equals(id))
                .map(JoinerView::address)
                .distinct()
                .toList();
        if (addresses.isEmpty()) {
            return null;
        }
        if (addresses.size() > 1) {
            throw Failure.usage("several nodes are waiting to join as " + id)
                    .withNext("specify the address of the node that you want: "
                            + Phrases.or(addresses));
        }
        if (!globals.format().isJson()) {
            globals.say(id + " is waiting to join at " + addresses.getFirst());
        }
        return MemberArguments.address(addresses.getFirst());
    }

    private static boolean advertises(String id, Endpoint address, ClusterView view) {
        return view.nodes().stream()
                .flatMap(node -> Stream.ofNullable(node.status()))
                .anyMatch(status -> status.getNode().equals(id)
                        && MemberArguments.isAt(status.getAddress(), address));
    }

    private static Step toReach(String id, Endpoint address, ClusterView view) {
        return advertises(id, address, view)
                ? Step.of("check the network, or restart " + id
                        + " with the right --advertise address")
                : Step.manual(
                        ManualAction.START,
                        "start raftd at that address; if it is still starting, add --timeout 30s",
                        id);
    }

    /**
     * Returns whether a running node is wrong to advertise an address at which it has not answered.
     * That shows only if this machine reaches the other members at theirs.
     */
    static boolean advertisesWrongly(
            String id, Endpoint address, ClusterView view, Globals globals) {
        return advertises(id, address, view)
                && view.members().stream()
                        .filter(member -> member.isReachable() && !member.name().equals(id))
                        .map(member -> Endpoint.parse(member.actualAddress()))
                        .allMatch(other -> ask(other, BRIEFLY, globals).ok())
                && !isBehindTunnel(view);
    }

    /**
     * Fails if another process answers with this node's disk id at the member's stored address. A
     * copy does not notice that itself if it has an outdated address.
     */
    void checkIsNoCopy(NodeView member, Globals globals) {
        Status there = ask(Endpoint.parse(member.address()), BRIEFLY, globals)
                .response()
                .getStatus();
        if (there.getDisk().equals(status.getDisk())
                && !HostPort.same(there.getAddress(), status.getAddress())) {
            Advice advice = CopyAdvice.of(member.name(), member.address());
            throw new Failure(ErrorCode.REFUSED, advice.problem()).withNext(advice.steps());
        }
    }

    private static Outcome ask(Endpoint address, Duration timeout, Globals globals) {
        ClientOptions reach = globals.clients().reach(List.of(address), timeout);
        try (ClusterClient client = globals.machine().connect(reach, null, new ClusterMemory())) {
            return client.ask(address.toString(), QUERY, timeout);
        }
    }

    /**
     * A single member cannot show whether this machine reaches others, so assume that it does not.
     */
    private static boolean isBehindTunnel(ClusterView view) {
        return view.members().stream()
                                .filter(member ->
                                        member.isReachable() && member.contact().relay() == null)
                                .count()
                        == 1
                || view.members().stream().anyMatch(member -> member.contact().relay() != null);
    }

    private static @Nullable Status reported(ClusterView view, Endpoint address) {
        for (NodeView member : view.members()) {
            if (MemberArguments.isAt(member.address(), address) && member.status() != null) {
                return member.status();
            }
        }
        for (Joiner joiner : view.joiners()) {
            if (MemberArguments.isAt(joiner.getAddress(), address)) {
                return Status.newBuilder()
                        .setNode(joiner.getNode())
                        .setDisk(joiner.getDisk())
                        .setAddress(joiner.getAddress())
                        .setState(MemberState.WAITING.word())
                        .setMaxFeatureLevel(joiner.getFeatureLevel())
                        .setStateLimit(joiner.getMaxStateBytes())
                        .build();
            }
        }
        return null;
    }

    String id() {
        return status.getNode();
    }

    Name name() {
        return MemberArguments.exactly(id(), status.getDisk());
    }

    String diskId() {
        return String.valueOf(MemberArguments.diskId(status.getDisk()));
    }

    /** Fails unless the node has the given id. */
    ProbedNode checkId(String id) {
        if (!id().equals(id)) {
            throw new Failure(
                            ErrorCode.MISMATCH,
                            "the node at " + address + " is " + id() + ", not " + id)
                    .withNext("check the id and the address");
        }
        return this;
    }

    /**
     * Fails if the node belongs to another cluster, was removed, is forming a new cluster, or is
     * too small.
     */
    ProbedNode checkCanJoin(ChangeRequester changes, boolean inPlace) {
        if (isAssumed()) {
            return this;
        }
        Step advice = Step.manual(
                ManualAction.START_EMPTY,
                "restart " + id() + " " + howToStart(changes.view()),
                id());
        String clusterId = MemberArguments.diskId(status.getCluster());
        if (clusterId != null && !clusterId.equals(String.valueOf(changes.view().clusterId()))) {
            throw new Failure(
                            ErrorCode.MISMATCH,
                            id() + " at " + address + " belongs to another cluster: " + clusterId)
                    .withNext(
                            Step.note("check the address; to move the node to this cluster:"),
                            advice);
        }
        if (MemberState.REMOVED.is(status.getState())) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            id() + " at " + address + " was removed from the cluster")
                    .withDetails(List.of("it can never rejoin with its old data"))
                    .withNext(advice);
        }
        // A node whose list names a member has merely not reached this cluster yet.
        if (MemberState.FORMING.is(status.getState())
                && status.getBootstrapList().stream()
                        .allMatch(listed -> changes.view().member(listed.getNode()) == null)) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            id() + " at " + address + " is forming a cluster of its own")
                    .withDetails(List.of(WireAdvice.hint(status).summary()))
                    .withNext(advice);
        }
        if (changes.view().removed().stream().anyMatch(r -> r.diskId().equals(diskId()))) {
            changes.checkConflict(asLearner(inPlace));
        }
        if (JoinerView.hasFullDisk(status)) {
            throw new Failure(ErrorCode.REFUSED, id() + " cannot join, because its disk is full")
                    .withNext(joiner().freeDisk());
        }
        String tooSmall = joiner().sizeProblem(changes.view());
        if (tooSmall != null) {
            throw new Failure(ErrorCode.REFUSED, tooSmall).withNext(joiner().addMemory());
        }
        warnOfSettings(changes);
        return this;
    }

    /**
     * Says where the members' settings would disagree once this node has joined. That never stops
     * the change, because new settings have to begin on some node.
     */
    private void warnOfSettings(ChangeRequester changes) {
        List<Status> nodes = Stream.concat(
                        SettingFindings.members(changes.view()).stream()
                                .filter(member -> !member.getNode().equals(id())),
                        Stream.of(status))
                .toList();
        Stream.of(SettingFindings.timerConflicts(nodes), SettingFindings.differences(nodes))
                .flatMap(List::stream)
                .forEach(finding -> changes.warn(finding.message()));
    }

    MemberInfo asMember(boolean voter) {
        return MemberInfo.newBuilder()
                .setNode(id())
                .setDisk(status.getDisk())
                .setAddress(address.toString())
                .setVoter(voter)
                .build();
    }

    JoinerView joiner() {
        return new JoinerView(id(), diskId(), address.toString(), status.getStateLimit());
    }

    /**
     * Builds the request that adds this node as a learner.
     *
     * @param inPlace whether the node will replace the voter that has the same id
     */
    ChangeMembers.Builder asLearner(boolean inPlace) {
        ChangeMembers.Builder change = ChangeRequester.addLearner(name(), address);
        change.getAddLearnerBuilder()
                .setInPlace(inPlace)
                .setFeatureLevel(status.getMaxFeatureLevel());
        return change;
    }

    /**
     * Like {@link #asLearner(boolean)}, but the node may have the address of one of these members.
     */
    ChangeMembers.Builder asLearner(boolean inPlace, List<NodeView> leaving) {
        ChangeMembers.Builder change = asLearner(inPlace);
        change.getAddLearnerBuilder()
                .setTakesAddress(leaving.stream()
                        .anyMatch(member ->
                                !id().equals(member.id()) && joiner().collidesWith(member)));
        return change;
    }

    /** Returns the end of a sentence that explains how to start a node so that it can join. */
    static String howToStart(ClusterView view) {
        NodeView leader = view.leaderNode();
        return "with an empty data directory and --join "
                + (leader == null ? "HOST:PORT" : leader.address());
    }
}
