package io.raftctl.backup.etcd;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Gives etcd the keys and leases of raftd, in two passes. The first finds out what would change,
 * and the second changes it. Written keys get new revisions, which are above all of raftd's.
 */
record EtcdExport(Globals globals, RaftdSource source, ExportTarget target) {
    /** Leaves space for the writes that raftd takes while the operator raises etcd's revision. */
    private static final long SPARE_REVISIONS = 1_000_000;

    /**
     * Exports. With {@code allLeases}, that includes the leases without a key in the range. With
     * {@code insecure}, keys that are behind passwords may become open.
     */
    ExportReport run(boolean allLeases, boolean insecure, boolean dryRun) {
        EtcdSource before = target.contents();
        if (before.clusterId() == source.clusterId()) {
            throw Failure.usage("--endpoints names raftd itself")
                    .withNext("pass etcd's addresses in --endpoints, and raftd's in --from");
        }
        checkRevision(before.revision());
        KeyComparison comparison = compare("Checking", before, item -> {}, (original, copy) -> {});
        Set<Long> leases = new HashSet<>(comparison.leases);
        leases.addAll(allLeases ? source.leases() : Set.of());
        boolean unprotected = source.isProtected() && !before.isProtected();
        boolean changes = differs(before, comparison, leases);
        boolean compacted = true;
        if (!dryRun) {
            checkNotNew(comparison);
            if (unprotected && !insecure && !comparison.isComplete()) {
                throw new Failure(
                                ErrorCode.REFUSED,
                                "raftd requires passwords, but etcd has authentication disabled")
                        .unchanged()
                        .withNext(
                                Step.of("add the users to etcd, and then: etcdctl auth enable"),
                                Step.note(
                                        "or add --insecure to leave the keys unprotected in etcd"));
            }
            confirm(comparison);
            try {
                comparison = copy(leases);
                compacted = allLeases && (target.changed() == 0 || target.compact());
            } catch (Failure e) {
                throw target.changed() == 0
                        ? e
                        : MergingImport.partlyDone("export", target.changed(), e);
            } finally {
                if (target.changed() > 0) {
                    globals.invocation().changed();
                }
            }
        }
        return new ExportReport(
                dryRun,
                changes || target.changed() > 0,
                source.revision(),
                LatestRevision.ofRaftd(source),
                comparison,
                leases.size(),
                unprotected,
                compacted);
    }

    /** Returns whether etcd has other keys, or lacks a lease. Equal keys have their leases. */
    private static boolean differs(EtcdSource etcd, KeyComparison keys, Set<Long> leases) {
        return !keys.isComplete()
                || keys.onlyInTarget.count() > 0
                || leases.stream().anyMatch(id -> !keys.leases.contains(id) && etcd.ttlMs(id) == 0);
    }

    private void checkRevision(long etcdRevision) {
        if (etcdRevision >= source.revision()) {
            return;
        }
        throw new Failure(
                        ErrorCode.REFUSED,
                        "etcd is at revision " + etcdRevision
                                + ", which is lower than raftd's revision " + source.revision())
                .withDetails(List.of(
                        "watches that resume from a raftd revision would miss" + " changes"))
                .withNext(
                        Step.of("back up etcd: etcdctl snapshot save etcd.db"),
                        Step.of("restore each member with: etcdutl snapshot restore etcd.db"
                                + " --bump-revision " + (source.revision() + SPARE_REVISIONS)
                                + " --mark-compacted --data-dir DIR"));
    }

    /** A new cluster at the wrong address must not empty etcd, even with {@code --yes}. */
    private void checkNotNew(KeyComparison comparison) {
        if (source.revision() <= 1 && source.count() == 0 && comparison.onlyInTarget.count() > 0) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            "raftd has never stored a key, so the export would write nothing and"
                                    + " delete " + comparison.onlyInTarget + " from etcd")
                    .withNext("check --from; to copy from etcd, use 'raftctl import etcd'");
        }
    }

    private void confirm(KeyComparison comparison) {
        long different = comparison.different.count();
        long surplus = comparison.onlyInTarget.count();
        if (different + surplus > 0) {
            globals.confirmation()
                    .ask(
                            "Overwrite " + Phrases.count(different, "key") + " and delete "
                                    + Phrases.count(surplus, "key") + " in etcd?",
                            comparison.lines().toArray(String[]::new));
        }
    }

    /** Returns what was different. The leases come first, so that no compared key expires. */
    private KeyComparison copy(Set<Long> leases) {
        target.keepLeases(List.copyOf(leases), source::ttlMs);
        LockQueues queues = new LockQueues();
        Set<ByteString> changedQueues = new HashSet<>();
        KeyComparison found =
                compare("Copying", target.contents(), queues::offer, (original, copy) -> {
                    if (original != null && LockQueues.isQueued(original)) {
                        changedQueues.add(LockQueues.queueOf(original));
                    } else if (original != null) {
                        target.put(original);
                    } else if (copy != null) {
                        target.delete(copy.getKey());
                    }
                });
        // An old key would keep its old place, so a queue that has changed is written as a whole.
        List<KeyValue> queued = queues.oldestFirst().stream()
                .filter(item -> changedQueues.contains(LockQueues.queueOf(item)))
                .filter(item -> found.leases.contains(item.getLease()))
                .toList();
        queued.forEach(item -> target.delete(item.getKey()));
        target.flush();
        for (KeyValue item : queued) {
            target.put(item);
            target.flush();
        }
        return found;
    }

    private KeyComparison compare(
            String activity,
            EtcdSource etcd,
            Consumer<KeyValue> visitor,
            KeyComparison.Differences differences) {
        Consumer<KeyValue> each = source.meter(globals, activity)
                .andThen(visitor)
                .andThen(item -> target.renewDueLeases());
        return KeyComparison.ofExport(source, etcd.keys(), each, differences);
    }
}
