package io.raftctl.backup.snapshot;

import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Text;
import io.raftctl.cli.output.TextPage;
import io.raftctl.storage.files.SnapshotFile.Contents;
import io.raftctl.storage.past.RestoreSource;
import io.raftd.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The output of {@code raftctl snapshot restore} for a running cluster.
 *
 * @param pass knows the keys that are left alone
 * @param keysBefore the number of keys before the restore
 * @param revisionBefore the key-value store's revision before the restore
 * @param jumpTo the revision to which the store moves first, or null if it is high enough
 * @param revision the revision after the restore, or null if the restore is only planned
 */
record RestoreDocument(
        RestoreSource source,
        RestorePass pass,
        RestoredAccounts accounts,
        String clusterId,
        long keysBefore,
        long revisionBefore,
        @Nullable Long jumpTo,
        @Nullable Long revision)
        implements Document {

    /** Returns the result of this plan. */
    RestoreDocument done(RestorePass last, long commitRevision) {
        return new RestoreDocument(
                source,
                last,
                accounts,
                clusterId,
                keysBefore,
                revisionBefore,
                jumpTo,
                commitRevision);
    }

    @Override
    public void text(TextPage page) {
        if (revision == null) {
            consequences().forEach(page::line);
        } else {
            page.line("Restored " + Phrases.count(pass.restored(), "key") + " from "
                    + source.input().name());
        }
    }

    /**
     * Returns lines that compare the cluster's current state with the state in the snapshot file.
     */
    List<String> consequences() {
        Contents contents = source.contents();
        List<String> lines = new ArrayList<>();
        lines.add("Now    " + Phrases.count(keysBefore, "key"));
        lines.add("After  " + state(pass.restored(), contents));
        lines.addAll(pass.leftOut());
        if (!contents.clusterId().equals(clusterId)) {
            lines.add(source.input().name() + " is from another cluster: "
                    + contents.clusterId().substring(0, 8));
        }
        if (jumpTo != null) {
            lines.add("The revision jumps to " + jumpTo);
        }
        lines.addAll(accounts.lines());
        return lines;
    }

    /** Describes a snapshot by its number of keys and the time of its last entry. */
    static String state(long keys, Contents contents) {
        return Phrases.count(keys, "key") + ", as of "
                + Text.clock(contents.timeMs(), System.currentTimeMillis());
    }

    @Override
    public void json(Json json) {
        Contents contents = source.contents();
        json.put("file", source.input().path().toString())
                .change(revision == null, true)
                .put("clusterId", clusterId)
                .put("sourceClusterId", contents.clusterId())
                .put("index", contents.index())
                .put("term", contents.term())
                .time("createdAt", contents.timeMs())
                .put("checksum", contents.checksum())
                .put("keys", source.keys());
        pass.leftOutJson(json);
        json.put("stateBytes", contents.stateBytes())
                .put("keysBefore", keysBefore)
                .put("revisionBefore", revisionBefore)
                .put("revision", revision);
        accounts.json(json);
    }
}
