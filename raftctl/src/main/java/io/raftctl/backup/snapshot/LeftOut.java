package io.raftctl.backup.snapshot;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.output.Json;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;

import java.util.function.Consumer;

/**
 * The entries that a backup lacks, because its node does not know them to be committed.
 *
 * @param index the last index of the backup
 */
record LeftOut(String node, long index, long entries) {
    static final LeftOut NONE = new LeftOut("", 0, 0);

    void warn(Globals globals) {
        if (entries > 0) {
            globals.warn("The backup omits " + Phrases.count(entries, "log entry", "log entries")
                    + " that " + node + " has stored but not yet seen committed (index "
                    + (index + 1) + (entries > 1 ? " to " + (index + entries) : "") + ")");
        }
    }

    /** Fails if there are any. Without a leader, nobody knows whether they were acknowledged. */
    void checkNone() {
        if (entries > 0) {
            throw new Failure(
                            ErrorCode.PARTLY_DONE,
                            "the backup is saved, but may be missing acknowledged writes")
                    .withNext("keep this backup; if the node with the newest log still has its"
                            + " data directory, stop that node and save another backup with"
                            + " --data-dir DIR");
        }
    }

    /** Returns the JSON of the backup, with the number of these entries if there are any. */
    Consumer<Json> json(SnapshotDocument backup) {
        return json -> {
            backup.json(json);
            if (entries > 0) {
                json.put("leftOutEntries", entries);
            }
        };
    }
}
