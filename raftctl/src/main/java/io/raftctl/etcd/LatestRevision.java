package io.raftctl.etcd;

import io.raftctl.cli.Failure;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The revision that the source of a copy has afterwards. The copy is complete by then, so a source
 * that no longer answers causes only a warning.
 *
 * @param revision null if the source did not answer
 * @param warnings what to say unless the source is known to be unchanged
 */
record LatestRevision(@Nullable Long revision, List<String> warnings) {
    static LatestRevision ofEtcd(KeySource etcd, long copied) {
        return of(etcd, copied, "etcd", "import");
    }

    static LatestRevision ofRaftd(KeySource raftd) {
        return of(raftd, raftd.revision(), "raftd", "export");
    }

    private static LatestRevision of(KeySource source, long copied, String store, String verb) {
        try {
            long latest = source.latestRevision();
            List<String> changed = List.of(
                    "warning: " + store + " has changed, and is now at revision " + latest,
                    "  next: if " + store + "'s clients still run, stop them and " + verb
                            + " again");
            return new LatestRevision(latest, latest == copied ? List.of() : changed);
        } catch (Failure e) {
            return new LatestRevision(
                    null,
                    List.of(
                            "warning: " + store + " may have changed after revision " + copied
                                    + ": " + e.problem(),
                            "  next: if " + store + "'s clients have written since, " + verb
                                    + " again"));
        }
    }
}
