package io.raftctl.etcd;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Failure;
import io.raftctl.cli.GeneralSteps;
import io.raftctl.cli.Globals;
import io.raftctl.cli.ProgressReporter;
import io.raftctl.cluster.KeyTally;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Copies the keys of an etcd cluster to raftd, in three passes. The first pass finds out what would
 * change. The second pass copies the keys. The third pass verifies that raftd has an equal copy of
 * each key.
 */
record EtcdImport(Globals globals, EtcdSource source, ImportTarget target) {
    private static final int MAX_KEY_BYTES = 4096;
    private static final int KEYS_PER_PROGRESS = 1000;

    ImportReport run(boolean dryRun) {
        try {
            long checked = target.revision();
            KeyComparison comparison = compare("Checking", this::checkSize);
            if (!dryRun && !comparison.isComplete()) {
                if (comparison.different.count() > 0) {
                    globals.confirmation()
                            .ask(
                                    "Overwrite " + comparison.different + " in raftd?",
                                    comparison.lines().toArray(String[]::new));
                }
                comparison.leases.forEach(id -> target.keepLease(id, source.ttlMs(id)));
                copy(checked);
                globals.invocation().changed();
                comparison = verify();
            }
            return new ImportReport(
                    dryRun,
                    target.written(),
                    source.revision(),
                    source.latestRevision(),
                    comparison);
        } catch (Failure failure) {
            throw explain(failure);
        }
    }

    private void checkSize(KeyValue item) {
        if (item.getKey().size() > MAX_KEY_BYTES) {
            throw new Failure(
                            ErrorCode.TOO_LARGE,
                            "the key " + KeyTally.quote(item.getKey()) + " has "
                                    + item.getKey().size() + " bytes; the limit is "
                                    + MAX_KEY_BYTES)
                    .withNext("delete the key in etcd, or leave it out with --prefix");
        }
        if (item.getKey().size() + item.getValue().size() > target.maxRequest()) {
            throw new Failure(
                            ErrorCode.TOO_LARGE,
                            "the key " + KeyTally.quote(item.getKey()) + " and its value are"
                                    + " larger than " + Phrases.size(target.maxRequest()))
                    .withNext("restart the nodes with a larger --max-request");
        }
    }

    private void copy(long checked) {
        List<KeyValue> queued = new ArrayList<>();
        compare("Copying", item -> {
            if (isInQueue(item)) {
                queued.add(item);
            } else {
                target.put(item, checked);
            }
        });
        target.flush();
        // Each client that holds or awaits a lock has one key in the lock's queue. The key with the
        // lowest creation revision holds the lock. To preserve the order of the queue, write these
        // keys oldest first, each in its own transaction and thus at its own revision.
        queued.sort(Comparator.comparingLong(KeyValue::getCreateRevision));
        for (KeyValue item : queued) {
            target.put(item, checked);
            target.flush();
        }
    }

    /**
     * Returns whether a key belongs to the queue of a lock or an election. Such a key ends with the
     * id of its lease, in hexadecimal.
     */
    private static boolean isInQueue(KeyValue item) {
        return item.getLease() != 0
                && item.getKey()
                        .endsWith(ByteString.copyFromUtf8(Long.toHexString(item.getLease())));
    }

    private KeyComparison verify() {
        KeyComparison comparison = compare("Comparing", item -> {});
        if (!comparison.isComplete()) {
            throw new Failure(ErrorCode.COMPARE_FAILED, "raftd differs from etcd after the copy")
                    .withDetails(comparison.lines())
                    .withNext("stop the clients that write these keys to raftd");
        }
        return comparison;
    }

    private KeyComparison compare(String activity, Consumer<KeyValue> unequal) {
        try (ProgressReporter progress = globals.progress()) {
            return KeyComparison.of(source, target, unequal, done -> {
                if (done % KEYS_PER_PROGRESS == 0) {
                    progress.show(
                            done,
                            source.count(),
                            activity + " key " + done + " of " + source.count());
                }
            });
        }
    }

    private Failure explain(Failure cause) {
        Failure failure = cause.reword(
                GeneralSteps.CHECK_ENDPOINTS,
                "check the network, and name raftd's nodes with --to");
        if (target.written() == 0) {
            return failure;
        }
        globals.invocation().changed();

        return new Failure(
                        ErrorCode.PARTLY_DONE,
                        "the import stopped after " + Phrases.count(target.written(), "key") + ": "
                                + failure.getMessage(),
                        failure.endpoints())
                .withDetails(failure.details())
                .withNext(failure.next())
                .then(Step.of("run this command again to continue"));
    }
}
