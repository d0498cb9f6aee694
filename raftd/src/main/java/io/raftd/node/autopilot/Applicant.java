package io.raftd.node.autopilot;

import io.raftd.node.port.BootstrapMessage.Application;
import io.raftd.raft.model.Member;

import org.jspecify.annotations.Nullable;

/**
 * A node that asks for an automatic change of its membership, for example to be admitted to the
 * cluster, and what the local member has observed of that node. The node repeats its request, the
 * <i>application</i>, until the leader has made the change.
 *
 * @param application the node's latest request
 * @param rival another running process with the same node id, or null if none is known
 * @param aloneMs for how long the node has been repeating its request while no rival was seen. It
 *     restarts from 0 whenever a rival is seen.
 * @param steadyMs for how long the node has kept up with the leader's log without a break. Only the
 *     leader can tell, so this is 0 unless the local member is the leader.
 */
record Applicant(Application application, @Nullable Member rival, long aloneMs, long steadyMs) {
    Member node() {
        return new Member(application.from(), application.address());
    }

    String id() {
        return application.from().node();
    }
}
