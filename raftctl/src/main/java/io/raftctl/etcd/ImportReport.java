package io.raftctl.etcd;

import io.raftctl.output.Document;
import io.raftctl.output.Json;
import io.raftctl.output.TextPage;
import io.raftd.text.Phrases;

import java.util.ArrayList;
import java.util.List;

/**
 * The result that {@code raftctl import etcd} prints: how many keys were copied from etcd to raftd,
 * and how the keys of the two systems compare.
 *
 * @param revision the etcd revision at which the keys were read
 * @param latestRevision etcd's revision after the comparison
 */
record ImportReport(
        boolean dryRun, long written, long revision, long latestRevision, KeyComparison comparison)
        implements Document {
    @Override
    public void text(TextPage page) {
        page.line(
                dryRun
                        ? "Compared with revision " + revision + " of etcd; nothing changed"
                        : written == 0
                                ? "unchanged"
                                : "Imported " + Phrases.count(written, "key") + " from revision "
                                        + revision + " of etcd");
        if (dryRun || written > 0) {
            comparison.lines().forEach(page::line);
        }
    }

    /** Returns the notes and warnings that the command prints to standard error. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (!dryRun && written == 0) {
            notes.addAll(comparison.lines());
        }
        if (comparison.expired.count() > 0) {
            notes.add("Left out " + comparison.expired + " whose lease has ended");
        }
        if (latestRevision != revision) {
            notes.add("warning: etcd has changed, and is now at revision " + latestRevision);
            notes.add("  next: if etcd's clients still run, stop them and import again");
        }
        return notes;
    }

    @Override
    public void json(Json json) {
        json.put("dryRun", dryRun)
                .put("written", written)
                .put("etcdRevision", revision)
                .put("etcdLatestRevision", latestRevision)
                .put("leases", comparison.leases.size())
                .put("equal", comparison.equal.count())
                .put("different", comparison.different.count())
                .put("onlyInEtcd", comparison.onlyInEtcd.count())
                .put("onlyInRaftd", comparison.onlyInRaftd.count())
                .put("expired", comparison.expired.count());
    }
}
