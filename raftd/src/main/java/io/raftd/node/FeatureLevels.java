package io.raftd.node;

import io.raftd.raft.model.Configuration;

/**
 * The feature levels that a command may ask for.
 *
 * @param present the cluster's level
 * @param usable the highest level that the cluster has, or would rise to by itself
 */
public record FeatureLevels(int present, int usable) {
    public static final FeatureLevels FIRST =
            new FeatureLevels(Configuration.FIRST_LEVEL, Configuration.FIRST_LEVEL);
}
