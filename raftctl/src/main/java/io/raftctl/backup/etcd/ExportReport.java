package io.raftctl.backup.etcd;

import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftd.text.Phrases;

import java.util.ArrayList;
import java.util.List;

/**
 * The result that {@code raftctl export etcd} prints.
 *
 * @param changes whether the export changes etcd, or would but for the dry run
 * @param revision the revision of raftd at which the keys were read
 * @param latest raftd's revision after the export
 * @param before how both sides compared before the export
 * @param unprotected whether raftd protects the keys, and etcd does not
 * @param compacted false if a watcher can still resume in etcd's own history
 */
record ExportReport(
        boolean dryRun,
        boolean changes,
        long revision,
        LatestRevision latest,
        KeyComparison before,
        int leases,
        boolean unprotected,
        boolean compacted)
        implements Document {
    private long written() {
        return dryRun ? 0 : before.different.count() + before.onlyInSource.count();
    }

    private long deleted() {
        return dryRun ? 0 : before.onlyInTarget.count();
    }

    @Override
    public void text(TextPage page) {
        if (dryRun) {
            page.line(
                    "Compared etcd with revision " + revision + " of raftd; nothing was exported");
            before.lines().forEach(page::line);
            return;
        }
        page.line("Exported revision " + revision + " of raftd, with "
                + Phrases.count(leases, "lease"));
        page.line("Written:  " + Phrases.count(written(), "key"));
        page.line("Deleted:  " + before.onlyInTarget);
        page.line("Equal:    " + Phrases.count(before.equal(), "key"));
    }

    /** Returns the notes and warnings that the command prints to standard error. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (before.expired.count() > 0) {
            notes.add("Left out " + before.expired + " whose lease has expired or was revoked");
        }
        if (!compacted) {
            notes.add("warning: etcd's history was not compacted, and includes changes that were"
                    + " never made in raftd");
            notes.add("  next: restart the clients that watch these keys");
        }
        if (unprotected) {
            notes.add("warning: users and roles are not exported, and etcd has"
                    + " authentication disabled");
            notes.add("  next: add the users and roles with etcdctl, then: etcdctl auth enable");
        }
        if (dryRun) {
            notes.addAll(latest.warnings());
        }
        return notes;
    }

    @Override
    public void json(Json json) {
        json.change(dryRun, changes)
                .put("written", written())
                .put("deleted", deleted())
                .put("revision", revision)
                .put("latestRevision", latest.revision())
                .put("leases", leases)
                .put("equal", before.equal())
                .put("different", before.different.count())
                .put("onlyInEtcd", before.onlyInTarget.count())
                .put("onlyInRaftd", before.onlyInSource.count())
                .put("expired", before.expired.count());
    }
}
