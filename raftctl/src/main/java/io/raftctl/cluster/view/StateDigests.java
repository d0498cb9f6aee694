package io.raftctl.cluster.view;

import io.raftd.protocol.wire.Status;

import java.util.Map;
import java.util.TreeMap;

/**
 * Reads the digests (checksums) that a node reports of its state. Within a cluster, those for the
 * same log index must be equal.
 */
public final class StateDigests {
    private StateDigests() {}

    /**
     * Returns up to two digests by log index. Busy nodes share the index of the periodic one. Quiet
     * nodes share their applied index, even if they have just started and lack a periodic one.
     */
    public static Map<Long, Long> of(Status status) {
        Map<Long, Long> digests = new TreeMap<>();
        if (status.getDigestIndex() > 0) {
            digests.put(status.getDigestIndex(), status.getStateDigest());
        }
        if (status.getAppliedDigest() != 0) {
            digests.put(status.getAppliedIndex(), status.getAppliedDigest());
        }
        return digests;
    }
}
