package io.raftctl.snapshot;

import io.raftctl.offline.SnapshotFile.Contents;
import io.raftctl.output.Document;
import io.raftctl.output.Json;
import io.raftctl.output.Text;
import io.raftctl.output.TextPage;

import org.jspecify.annotations.Nullable;

/**
 * The output of {@code raftctl snapshot restore} for a running cluster.
 *
 * @param keysBefore the number of keys before the restore
 * @param revisionBefore the key-value store's revision before the restore
 * @param revision the revision after the restore, or null if the restore is only planned
 */
record RestoreDocument(
        String file,
        Contents contents,
        String clusterId,
        long keysBefore,
        long revisionBefore,
        @Nullable Long revision)
        implements Document {
    @Override
    public void text(TextPage page) {
        if (revision == null) {
            page.line("would restore " + file + ":");
            for (String line : consequences()) {
                page.line(line);
            }
        } else {
            page.line("restored " + file + ": " + keys(contents.keys()) + ", revision " + revision);
        }
    }

    /**
     * Returns lines that compare the cluster's current state with the state in the snapshot file.
     */
    String[] consequences() {
        boolean same = contents.clusterId().equals(clusterId);
        return new String[] {
            "now:    cluster " + clusterId + ", " + keys(keysBefore) + ", revision "
                    + revisionBefore,
            "file:   " + (same ? "the same cluster" : "ANOTHER CLUSTER, " + contents.clusterId())
                    + ", " + keys(contents.keys()) + ", " + Text.size(contents.stateBytes())
                    + ", index " + contents.index() + " of " + Text.time(contents.timeMs()),
            "after:  the keys of the file, and no others; members and sessions stay"
        };
    }

    static String keys(long keys) {
        return keys + (keys == 1 ? " key" : " keys");
    }

    @Override
    public void json(Json json) {
        json.put("file", file)
                .put("dryRun", revision == null)
                .put("clusterId", clusterId)
                .put("sourceClusterId", contents.clusterId())
                .put("index", contents.index())
                .put("term", contents.term())
                .time("createdAt", contents.timeMs())
                .put("checksum", contents.checksum())
                .put("keys", contents.keys())
                .put("stateBytes", contents.stateBytes())
                .put("keysBefore", keysBefore)
                .put("revisionBefore", revisionBefore)
                .put("revision", revision);
    }
}
