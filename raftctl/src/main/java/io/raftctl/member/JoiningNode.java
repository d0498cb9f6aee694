package io.raftctl.member;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.ChangeMembers.Name;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.StatusQuery;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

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
    static JoiningNode at(Endpoint address, Globals globals) {
        Duration timeout = globals.timeout(Globals.REQUEST_TIMEOUT);
        ClientOptions reach = new ClientOptions(List.of(address), timeout, globals.dialTimeout());
        try (ClusterClient client = new ClusterClient(reach)) {
            Outcome outcome = client.ask(address.toString(), QUERY);
            if (!outcome.ok()) {
                String causes = outcome.causes().stream()
                        .filter(cause -> cause.endpoint().equals(address))
                        .map(cause -> ": " + cause.cause())
                        .collect(Collectors.joining());
                throw new Failure(
                        outcome.code(),
                        "no node answers at " + address + " (" + outcome.message() + causes
                                + "); if it is still starting, --timeout 30s waits for it");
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
                    ErrorCode.MISMATCH, "the node at " + address + " is " + id() + ", not " + id);
        }
        return this;
    }

    /** Fails if the node belongs to another cluster, was removed, or is forming a new cluster. */
    JoiningNode checkCanJoin(ChangeRequester changes, boolean inPlace) {
        String advice =
                "; stop it, delete its directory, and start it with an empty one and --join";
        String clusterId = MemberArguments.diskId(status.getCluster());
        if (clusterId != null && !clusterId.equals(String.valueOf(changes.view().clusterId()))) {
            throw new Failure(
                    ErrorCode.MISMATCH,
                    id() + " at " + address + " belongs to another cluster, " + clusterId + advice);
        }
        if (status.getState().equals("removed")) {
            throw new Failure(
                    ErrorCode.REFUSED,
                    id() + " at " + address + " was removed from the cluster, and a removed "
                            + "replica is never admitted again" + advice);
        }
        if (status.getState().equals("forming")) {
            throw new Failure(
                    ErrorCode.REFUSED,
                    id() + " at " + address + " is about to form a cluster of its own: "
                            + status.getHint() + advice);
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
}
