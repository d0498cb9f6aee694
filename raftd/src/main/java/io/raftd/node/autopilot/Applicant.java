package io.raftd.node.autopilot;

import io.raftd.node.port.BootstrapMessage.Application;
import io.raftd.raft.model.Member;

import org.jspecify.annotations.Nullable;

/**
 * A node that applies to this member, and what this member has seen of it.
 *
 * @param rival another process with the same node id that answers now, or null
 * @param aloneMs for how long it has applied without a rival
 * @param steadyMs for how long it has kept up with this leader
 */
record Applicant(Application application, @Nullable Member rival, long aloneMs, long steadyMs) {
    Member node() {
        return new Member(application.from(), application.address());
    }

    String id() {
        return application.from().node();
    }
}
