package io.raftd.node.autopilot;

import io.raftd.node.port.BootstrapMessage.Application;
import io.raftd.raft.model.Member;

import org.jspecify.annotations.Nullable;

/**
 * A node that asks for a change of its membership, for example to be admitted to the cluster, and
 * what the local member has observed of that node. The <i>autopilot</i> is the feature with which
 * the leader makes such changes without an operator.
 *
 * @param application the node's latest request
 * @param rival another running process with the same node id, or null if none is known
 * @param aloneMs for how long the node has been sending its request without a rival being seen
 * @param steadyMs for how long the node has kept up with the local member's log without a break. It
 *     is 0 unless the local member is the leader.
 */
record Applicant(Application application, @Nullable Member rival, long aloneMs, long steadyMs) {
    Member node() {
        return new Member(application.from(), application.address());
    }

    String id() {
        return application.from().node();
    }
}
