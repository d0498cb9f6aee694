package io.raftd.node;

import java.util.UUID;

/**
 * Records in a cluster's id which feature level its founder supported. The cluster rises to that
 * level by itself, because it has no older release to go back to.
 *
 * <p>The id is the one fact that every member, snapshot and release keeps for good. An id with a
 * level is a UUID of version 8 (RFC 9562), whose twelve bits after the version hold the level.
 */
public final class ClusterIds {
    private static final int CUSTOM_VERSION = 8;
    private static final long LEVEL_BITS = 0xfff;

    /** Clusters whose id has no level have always risen to this one at its first use. */
    private static final int UNMARKED_LEVEL = 2;

    private ClusterIds() {}

    static UUID founded(UUID random, int featureLevel) {
        long high = random.getMostSignificantBits() & ~0xffffL | CUSTOM_VERSION << 12;
        return new UUID(high | featureLevel, random.getLeastSignificantBits());
    }

    /** Returns the id for a cluster that is restored from {@code parent}. It keeps the level. */
    public static UUID successor(UUID random, UUID parent) {
        return parent.version() == CUSTOM_VERSION
                ? founded(random, automaticLevel(parent))
                : random;
    }

    /** Returns the highest feature level to which the cluster rises without an operator. */
    public static int automaticLevel(UUID cluster) {
        int marked = (int) (cluster.getMostSignificantBits() & LEVEL_BITS);
        return Math.max(UNMARKED_LEVEL, cluster.version() == CUSTOM_VERSION ? marked : 0);
    }
}
