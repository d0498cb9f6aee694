package io.raftd.quorum;

import io.raftd.text.Phrases;

import org.jspecify.annotations.Nullable;

/**
 * The size of a cluster's state and the lowest limit of its members, in bytes. They decide whether
 * a node is large enough to join.
 */
public record Capacity(long bytes, long limit) {
    /**
     * Says why the data would not fit a node, or returns null. A limit as low as a member's will
     * do.
     *
     * @param nodeLimit the largest state that the node can hold, or 0 if that is unknown
     */
    public @Nullable String problem(String node, long nodeLimit) {
        return nodeLimit == 0 || nodeLimit >= limit || bytes < nodeLimit - nodeLimit / 100
                ? null
                : node + " is too small for the data: it can hold " + Phrases.size(nodeLimit)
                        + ", but the cluster already stores " + Phrases.size(bytes);
    }
}
