package io.raftctl.backup.etcd;

import io.raftctl.cli.Failure;
import io.raftctl.storage.keys.KeyMerge;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.text.Advice;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The revision that the source of a copy has afterwards, and whether the copy lacks writes.
 *
 * @param revision null if the source did not answer
 * @param doubt why the copy may lack writes, or null if it has them all
 */
record LatestRevision(@Nullable Long revision, @Nullable Advice doubt) {
    /** {@code copied} has the keys that were read from {@code etcd}, and may be its snapshot. */
    static LatestRevision ofEtcd(KeySource etcd, KeySource copied) {
        if (etcd instanceof EtcdSnapshot file && !file.hasChecksum()) {
            return new LatestRevision(
                    file.revision(),
                    Advice.of(
                            "the file is not a backup: if etcd did not shut down cleanly, the"
                                    + " latest writes may be missing",
                            "for a complete copy, start etcd on its data directory; then import"
                                    + " with --endpoints, or import a backup made with 'etcdctl"
                                    + " snapshot save'"));
        }
        return of(etcd, copied, "etcd", "import");
    }

    static LatestRevision ofRaftd(KeySource raftd) {
        return of(raftd, raftd, "raftd", "export");
    }

    private static LatestRevision of(
            KeySource source, KeySource copied, String store, String verb) {
        try {
            KeySource latest = source.latest();
            if (latest.revision() == copied.revision() || !hasChanged(copied, latest)) {
                return new LatestRevision(latest.revision(), null);
            }
            return new LatestRevision(
                    latest.revision(),
                    Advice.of(
                            store + " has changed since revision " + copied.revision()
                                    + ", and is now at " + latest.revision(),
                            "unless this is a rehearsal, stop " + store + "'s clients and " + verb
                                    + " again"));
        } catch (Failure e) {
            return new LatestRevision(
                    null,
                    Advice.of(
                            store + " may have changed since revision " + copied.revision() + ": "
                                    + e.problem(),
                            verb + " again while " + store
                                    + " is running and its clients are stopped"));
        }
    }

    /**
     * A higher revision proves nothing. It also counts the writes outside the prefix, and the
     * leases that expire once the clients are stopped.
     */
    private static boolean hasChanged(KeySource copied, KeySource latest) {
        Set<Long> leasesOfDeleted = new HashSet<>();
        for (KeyMerge.Match match : KeyMerge.of(copied.keys(), latest.keys())) {
            KeyValue before = match.left();
            KeyValue now = match.right();
            if (before == null || now != null && now.getModRevision() > copied.revision()) {
                return true;
            }
            if (now == null) {
                leasesOfDeleted.add(before.getLease());
            }
        }
        return leasesOfDeleted.stream().anyMatch(lease -> lease == 0 || latest.ttlMs(lease) > 0);
    }

    /** Returns what a dry run says about the source. */
    List<String> warnings() {
        return doubt == null ? List.of() : List.of("warning: " + doubt.problem());
    }

    /** Fails with a partial result unless the copy is known to have all writes. */
    void checkComplete() {
        if (doubt != null) {
            throw new Failure(ErrorCode.PARTLY_DONE, "the copy was made, but " + doubt.problem())
                    .withNext(doubt.steps());
        }
    }
}
