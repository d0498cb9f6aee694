package io.raftctl.backup.etcd;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Job;
import io.raftctl.storage.keys.WriteBatches;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.Txn;
import io.raftd.text.Phrases;
import io.raftd.text.Step;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Adds the keys of etcd to those of raftd, in three passes. The first pass finds out what would
 * change. The second pass copies the keys, which get new revisions above etcd's. The third pass
 * verifies that raftd has an equal copy of each key.
 *
 * @param reason why the import cannot be exact
 * @param insecure whether keys that are behind passwords may become open
 * @param force whether to overwrite keys that a client of raftd may own
 * @param spared collects the keys that are left alone
 */
record MergingImport(
        Globals globals,
        KeySource source,
        ImportTarget target,
        String reason,
        boolean insecure,
        boolean force,
        Set<ByteString> spared) {
    ImportReport run(boolean dryRun) {
        try {
            long checked = target.revision();
            KeyComparison comparison = compare("Checking", target::checkSize);
            List<String> usersLeftOut = usersLeftOut();
            boolean behind = checked < source.revision();
            if (behind) {
                checkCanAdvance(checked);
            }
            boolean changes = !comparison.isComplete() || behind;
            List<String> notes = new ArrayList<>();
            if (!comparison.isComplete()) {
                notes.add("The keys get new revisions and versions, because " + reason);
            }
            if (!dryRun && !comparison.isComplete()) {
                checkStaysProtected();
                if (comparison.different.count() > 0) {
                    globals.confirmation()
                            .ask(
                                    "Overwrite " + comparison.different + " in raftd?",
                                    comparison.lines().toArray(String[]::new));
                }
                // etcd may have gone during the question. That must fail before the first change.
                source.latest();
                usersLeftOut.forEach(globals::warn);
                target.leases().keep(comparison.leases, source::ttlMs);
                if (behind) {
                    notes.add(raiseRevision(checked));
                }
                copy(checked);
                globals.invocation().changed();
                comparison = verify();
                target.leases().renewAll();
            } else if (!dryRun && behind) {
                notes.add(raiseRevision(checked));
            } else if (!comparison.isComplete()) {
                target.space().report(globals, comparison.size.bytes());
            }
            if (target.written() == 0) {
                notes.addAll(usersLeftOut);
            }
            return new ImportReport(
                    dryRun,
                    changes,
                    target.written(),
                    source.revision(),
                    LatestRevision.ofEtcd(source, source),
                    comparison,
                    new ImportReport.Method(
                            false, target.revision(), comparison.leases.size(), null, notes));
        } catch (Failure failure) {
            throw explain(failure);
        }
    }

    /** Lock tokens and watches rely on revisions that never fall, also across the move. */
    private void checkCanAdvance(long from) {
        if (!target.canAdvance()) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            "raftd's revision " + from + " is below etcd's revision "
                                    + source.revision()
                                    + ", and only an admin of raftd can raise it")
                    .unchanged()
                    .withDetails(List.of("at the lower revision, resumed watches would miss"
                            + " changes, and locks would reuse fencing tokens"))
                    .withNext("run this command again as an admin of raftd");
        }
    }

    /** Returns what to tell the operator. */
    private String raiseRevision(long from) {
        target.advance(source.revision());
        globals.invocation().changed();
        return "Raised raftd's revision from " + from + " to " + source.revision()
                + " to match etcd, and cleared raftd's history";
    }

    private void checkStaysProtected() {
        if (!insecure && source.isProtected() && !target.isProtected()) {
            throw new Failure(
                            ErrorCode.REFUSED,
                            "etcd requires passwords, but raftd has authentication disabled")
                    .unchanged()
                    .withDetails(List.of("a merge does not copy etcd's users, and this import"
                            + " is a merge because " + reason))
                    .withNext(
                            Step.of("add users to raftd, and then:").command("auth", "enable"),
                            Step.note("or add --insecure to leave the keys unprotected in raftd"));
        }
    }

    private List<String> usersLeftOut() {
        if (!source.isProtected()) {
            return List.of();
        }
        return List.of(
                "warning: a merge does not copy etcd's users and roles, so "
                        + (target.isProtected()
                                ? "only raftd's own permissions protect the keys"
                                : "the keys are open to every client of raftd"),
                "  next: add the users and roles to raftd, and turn authentication on");
    }

    private void copy(long checked) {
        WriteBatches<Txn.Op> batches = target.batches();
        LockQueues queues = new LockQueues();
        compare("Copying", item -> {
            if (!queues.offer(item)) {
                batches.add(ImportTarget.put(item, checked), item.getKey(), item.getValue());
            }
        });
        batches.flush();
        for (KeyValue item : queues.oldestFirst()) {
            batches.add(ImportTarget.put(item, checked), item.getKey(), item.getValue());
            batches.flush();
        }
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
        return KeyComparison.ofMerge(
                source, target.keys(), source.meter(globals, activity), force, spared, unequal);
    }

    private Failure explain(Failure failure) {
        if (target.written() == 0) {
            return failure;
        }
        globals.invocation().changed();
        return partlyDone("import", target.written(), failure);
    }

    /** Explains the failure of a copy that has changed some keys, and can be continued. */
    static Failure partlyDone(String copy, long keys, Failure cause) {
        return Job.partlyDone("the " + copy + " stopped after " + Phrases.count(keys, "key"), cause)
                .withNext(cause.next())
                .then(Step.of("run this command again to continue"));
    }
}
