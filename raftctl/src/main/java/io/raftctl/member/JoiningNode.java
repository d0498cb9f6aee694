package io.raftctl.member;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.client.view.ClusterView;
import io.raftd.client.view.NodeView;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.ChangeMembers.Name;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.StatusQuery;
import io.raftd.text.Advice;

import java.time.Duration;
import java.util.List;

/**
 * The address and reported status of a node that is about to join the cluster or move to a new
 * address. Commands use this record to verify the node before they change the membership.
 */
record JoiningNode(Endpoint address, Status status) {
    private static final Request QUERY =
            Request.newBuilder().setStatus(StatusQuery.getDefaultInstance()).build();

    /** Nodes of the first raftd release report no feature level, so this level is assumed. */
    private static final int FIRST_LEVEL = 1;

    /**
     * Fetches the status of the node at the address. Retries until the request timeout, because the
     * node may still be starting.
     */
    static JoiningNode at(String id, Endpoint address, Globals globals) {
        Duration timeout = globals.timeout(Globals.REQUEST_TIMEOUT);
        ClientOptions reach = new ClientOptions(
                List.of(address), timeout, globals.dialTimeout(), globals.tls().credentials());
        try (ClusterClient client = new ClusterClient(reach)) {
            Outcome outcome = client.ask(address.toString(), QUERY);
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
                        .withNext("start raftd there; if it is still starting, add --timeout 30s");
            }
            return new JoiningNode(address, outcome.response().getStatus());
        }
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
    JoiningNode checkId(String id) {
        if (!id().equals(id)) {
            throw new Failure(
                            ErrorCode.MISMATCH,
                            "the node at " + address + " is " + id() + ", not " + id)
                    .withNext("check the id and the address");
        }
        return this;
    }

    /** Fails if the node belongs to another cluster, was removed, or is forming a new cluster. */
    JoiningNode checkCanJoin(ChangeRequester changes, boolean inPlace) {
        String advice = "restart " + id() + " " + howToStart(changes.view());
        String clusterId = MemberArguments.diskId(status.getCluster());
        if (clusterId != null && !clusterId.equals(String.valueOf(changes.view().clusterId()))) {
            throw new Failure(
                            ErrorCode.MISMATCH,
                            id() + " at " + address + " belongs to another cluster: " + clusterId)
                    .withNext("check the address; to move the node to this cluster:", advice);
        }
        if (status.getState().equals("removed")) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            id() + " at " + address + " was removed from the cluster")
                    .withDetails(List.of("its data directory can never join again"))
                    .withNext(advice);
        }
        if (status.getState().equals("forming")) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            id() + " at " + address + " is forming a cluster of its own")
                    .withDetails(List.of(Advice.split(status.getHint()).problem()))
                    .withNext(advice);
        }
        if (changes.view().removed().stream().anyMatch(r -> r.diskId().equals(diskId()))) {
            changes.checkConflict(asLearner(inPlace));
        }
        return this;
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
                .setFeatureLevel(Math.max(FIRST_LEVEL, status.getMaxFeatureLevel()));
        return change;
    }

    /** Returns the end of a sentence that explains how to start a node so that it can join. */
    static String howToStart(ClusterView view) {
        NodeView leader = view.leaderNode();
        return "with an empty data directory and --join "
                + (leader == null ? "HOST:PORT" : leader.address());
    }
}
