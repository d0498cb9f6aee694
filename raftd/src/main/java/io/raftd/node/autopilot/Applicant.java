package io.raftd.node.autopilot;

import io.raftd.node.port.BootstrapMessage.Application;
import io.raftd.raft.model.Member;

import org.jspecify.annotations.Nullable;

/**
 * A node that asks this member for the autopilot's help, for example to be admitted to the cluster,
 * and what this member has observed of that node.
 *
 * @param application the node's latest request
 * @param rival another running process with the same node id, or null if none is known
 * @param aloneMs for how long the node has been applying without a rival
 * @param steadyMs for how long the node has kept up with this member's log without a break. It is 0
 *     unless this member is the leader.
 */
record Applicant(Application application, @Nullable Member rival, long aloneMs, long steadyMs) {
    Member node() {
        return new Member(application.from(), application.address());
    }

    String id() {
        return application.from().node();
    }
}
