package io.raftctl.backup.etcd;

import io.raftctl.cli.Failure;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.AccountList;
import io.raftd.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result that {@code raftctl import etcd} prints: how many keys were copied from etcd to raftd,
 * and how the keys of the two systems compare.
 *
 * @param changes whether the import changes raftd, or would but for the dry run
 * @param revision the etcd revision at which the keys were read
 * @param latest etcd's revision after the comparison
 */
record ImportReport(
        boolean dryRun,
        boolean changes,
        long written,
        long revision,
        LatestRevision latest,
        KeyComparison comparison,
        Method method)
        implements Document {
    /**
     * How the keys got into raftd, and what came with them.
     *
     * @param revision raftd's revision afterwards
     * @param accounts the imported users and roles, or null
     */
    record Method(
            boolean exact,
            long revision,
            int leases,
            @Nullable AccountList accounts,
            List<String> notes) {}

    @Override
    public void text(TextPage page) {
        if (dryRun) {
            page.line(
                    "Compared raftd with revision " + revision + " of etcd; nothing was imported");
        } else if (written == 0 && !method.exact && !changes) {
            page.line("unchanged");
            return;
        } else {
            page.line("Imported " + Phrases.count(written, "key") + " from revision " + revision
                    + " of etcd");
        }
        comparison.lines().forEach(page::line);
        if (method.exact) {
            page.line((dryRun ? "Would keep:     " : "Kept:           ") + "all revisions, and "
                    + Phrases.count(method.leases, "lease"));
        }
        if (method.accounts != null) {
            page.line("Accounts:       " + EtcdAccounts.count(method.accounts)
                    + ", with authentication " + (method.accounts.getEnabled() ? "on" : "off"));
        }
    }

    /** Returns why a merge has written nothing, or no lines. */
    List<String> whyUnchanged() {
        return !dryRun && written == 0 && !method.exact && !changes
                ? comparison.lines()
                : List.of();
    }

    /** Returns the notes and warnings that the command prints to standard error. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (comparison.expired.count() > 0) {
            notes.add("Left out " + comparison.expired + " whose lease has expired or was revoked");
        }
        if (comparison.leftAlone.count() > 0) {
            notes.add((dryRun ? "Would skip " : "Skipped ") + comparison.leftAlone
                    + " that raftd already has with a different lease");
        }
        notes.addAll(method.notes);
        if (dryRun) {
            notes.addAll(latest.warnings());
        }
        return notes;
    }

    /**
     * Fails with a partial result unless raftd has all of etcd's keys. If a key was left alone, its
     * owner in etcd would not find it after the move.
     */
    void checkComplete() {
        latest.checkComplete();
        if (comparison.leftAlone.count() > 0) {
            throw new Failure(
                            ErrorCode.PARTLY_DONE,
                            "the import finished, but skipped " + comparison.leftAlone)
                    .withNext("if the keys in raftd are only left over from an earlier merge,"
                            + " add --force to overwrite them");
        }
    }

    @Override
    public void json(Json json) {
        AccountList accounts =
                method.accounts == null ? AccountList.getDefaultInstance() : method.accounts;
        json.change(dryRun, changes)
                .put("written", written)
                .put("etcdRevision", revision)
                .put("etcdLatestRevision", latest.revision())
                .put("leases", method.leases)
                .put("equal", comparison.equal())
                .put("different", comparison.different.count())
                .put("onlyInEtcd", comparison.onlyInSource.count())
                .put("onlyInRaftd", comparison.onlyInTarget.count())
                .put("expired", comparison.expired.count())
                .put("keptKeys", comparison.leftAlone.count())
                .put("exact", method.exact)
                .put("revision", method.revision)
                .put("users", accounts.getUsersCount())
                .put("roles", accounts.getRolesCount());
    }
}
