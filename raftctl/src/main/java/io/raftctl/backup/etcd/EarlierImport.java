package io.raftctl.backup.etcd;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.storage.keys.KeyMerge;
import io.raftctl.storage.keys.KeyTally;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.AccountList;
import io.raftd.protocol.wire.KeyValue;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Compares what an earlier exact import has left in raftd with what etcd has now. Such an import
 * keeps etcd's revisions, so its keys are those that were created no later than its own revision.
 *
 * @param revision that revision, or 0 if there was no import
 */
record EarlierImport(Globals globals, KeySource etcd, ImportTarget target, long revision) {
    private static final int NAMED = 5;

    /** Returns whether raftd has imported keys, and nothing shows that this etcd ever had one. */
    boolean isFromAnotherEtcd() {
        KeyValue sample = null;
        for (KeyMerge.Match match : KeyMerge.of(etcd.keys(), target.keys())) {
            KeyValue original = match.left();
            KeyValue copy = match.right();
            if (copy != null && isImported(copy)) {
                if (original != null && original.getCreateRevision() == copy.getCreateRevision()) {
                    return false;
                }
                // etcd's history can only have a key that no client of raftd has changed.
                sample = sample == null || copy.getModRevision() <= revision ? copy : sample;
            }
        }
        return sample != null
                && !(etcd instanceof EtcdSnapshot snapshot && snapshot.hasChange(sample));
    }

    /** Returns whether etcd may have had the imported keys, in a history that cannot be seen. */
    private boolean mayHaveForgotten() {
        return etcd.revision() > revision
                && !(etcd instanceof EtcdSnapshot snapshot && snapshot.compacted() <= revision);
    }

    private boolean isImported(KeyValue copy) {
        return copy.getCreateRevision() <= revision;
    }

    /** Returns the imported keys that etcd lacks. */
    private KeyTally droppedKeys() {
        KeyTally dropped = new KeyTally(NAMED);
        Consumer<KeyValue> passed = etcd.meter(globals, "Comparing");
        for (KeyMerge.Match match : KeyMerge.of(etcd.keys(), target.keys())) {
            KeyValue copy = match.right();
            if (match.left() != null) {
                passed.accept(match.left());
            } else if (copy != null && isImported(copy)) {
                dropped.add(copy);
            }
        }
        return dropped;
    }

    /**
     * Fails if a merge would keep what etcd has dropped.
     *
     * @param reason why the import cannot be exact
     * @param remedy how to get an exact copy
     */
    void checkMerge(String reason, String remedy) {
        if (revision == 0 || !mayHaveForgotten() && isFromAnotherEtcd()) {
            return;
        }
        List<String> kept = new ArrayList<>();
        KeyTally dropped = droppedKeys();
        if (dropped.count() > 0) {
            kept.add(dropped.toString());
        }
        if (etcd instanceof EtcdSnapshot snapshot) {
            AccountList present = target.accounts();
            if (EtcdAccounts.replaces(snapshot.accounts(), present)) {
                kept.addAll(EtcdAccounts.surplus(snapshot.accounts(), present));
            }
        }
        if (kept.isEmpty()) {
            return;
        }
        List<String> details = new ArrayList<>();
        details.add("a merge would keep these items, which are not in etcd:");
        kept.stream().limit(NAMED).forEach(each -> details.add("  " + each));
        if (kept.size() > NAMED) {
            details.add("  and " + (kept.size() - NAMED) + " more");
        }
        throw new Failure(ErrorCode.REFUSED, "cannot replace the earlier import, because " + reason)
                .withDetails(details)
                .withNext(
                        "for an exact copy, " + remedy,
                        "or add --merge to merge anyway and keep these items");
    }
}
