package io.raftd.node;

import io.raftd.node.LostFiles.Stage;
import io.raftd.node.port.FileCheck;
import io.raftd.node.port.FileCheck.Verdict;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.StorageRepair;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Configuration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Repairs the data directory of a running node from the node's memory. That is needed when another
 * program has deleted, replaced or truncated a file, or when a read finds one damaged. Such a file
 * is called <i>lost</i>. The disk thread checks the files regularly, and reports each result as a
 * {@link FileCheck}. The repair has three steps:
 *
 * <ol>
 *   <li>The node <i>rewrites</i> its hard state (term and vote) and its lost log segments, with the
 *       entries that it still has in memory. Writes to the log have to wait only during this step.
 *   <li>If older entries were only in the lost files, they are now missing between the snapshot and
 *       the log. They form a <i>gap</i>. If there is a gap, or if the snapshot is lost, the node
 *       takes a new snapshot.
 *   <li>It compacts the log up to the end of the gap.
 * </ol>
 *
 * <p>For example, a node has a snapshot at index 500 and has applied its log up to index 1000. It
 * has the entries from 900 on in memory when somebody deletes its segment files. It writes a new
 * segment with the entries 900 to 1000, and accepts writes again. The entries 501 to 899 are the
 * gap, so it takes a snapshot at index 1000 or later. From then on, it can restart safely.
 *
 * <p>A snapshot can cover only entries that the node has applied. If the gap has entries that are
 * not applied yet, the node <i>abandons</i> its log. It saves what it has applied in a snapshot and
 * stops, so that it can fetch the missing entries from the leader after its next start.
 *
 * <p>If a check finds the files unusable again after the first step, that step is repeated. The
 * first three attempts follow each other at once, and later attempts wait for growing pauses
 * ({@link RepairAttempts}). The repair counts as <i>stuck</i> once those pauses begin, or if the
 * disk is full or snapshots keep failing.
 */
final class FileRepair {
    private static final int NAMED_FILES = 3;

    /**
     * How many attempts to take a snapshot must fail before the repair counts as stuck. One failure
     * is not enough, because the program that deleted the lost files may also have deleted the file
     * of a snapshot that was just being written.
     */
    private static final int SNAPSHOT_ATTEMPTS = 2;

    private final Raft raft;
    private final DiskQueue disk;
    private final StorageRepair storage;
    private final SnapshotCoordinator snapshots;
    private final Supplier<LostFiles.Listener> listener;

    /**
     * For each of the first few files that were lost since the directory was last intact, a text
     * that says what has happened to it. The texts go into the message to the operator.
     */
    private final Set<String> losses = new LinkedHashSet<>();

    private final RepairAttempts rewrites = new RepairAttempts();

    private FileCheck files = FileCheck.INTACT;
    private LostFiles status = LostFiles.NONE;
    private boolean rewriteDue;
    private boolean diskFull;

    /**
     * Whether rewriting the files does not seem to help: the last check found them unusable
     * although the node has already rewritten them three times or more in a row. The repair then
     * counts as stuck, and the node pauses before each further attempt.
     */
    private boolean futile;

    /**
     * Whether the node has been told to stop, and should try once more to rewrite its files before
     * it exits. That rewrite starts at once, without the usual pause after failed attempts.
     */
    private boolean lastChance;

    private boolean abandoned;
    private long intactFrom;

    /**
     * How many snapshots had failed before this repair began. Only later failures count towards
     * {@link #SNAPSHOT_ATTEMPTS}.
     */
    private long earlierFailures;

    FileRepair(
            Raft raft,
            DiskQueue disk,
            StorageRepair storage,
            SnapshotCoordinator snapshots,
            Supplier<LostFiles.Listener> listener) {
        this.raft = raft;
        this.disk = disk;
        this.storage = storage;
        this.snapshots = snapshots;
        this.listener = listener;
        disk.onCheck(this::found);
    }

    private void found(FileCheck check) {
        if (status.stage() == Stage.NONE || status.stage().lacksDirectory()) {
            earlierFailures = snapshots.failures();
        }
        files = check;
        rewriteDue = check.verdict() == Verdict.NEEDS_REWRITE;
        if (check.isUsable()) {
            rewrites.reset();
            lastChance = false;
        }
        futile = rewriteDue && rewrites.areExhausted() && !lastChance;
        if (check.verdict() == Verdict.INTACT && !abandoned) {
            losses.clear();
        } else if (!check.verdict().lacksDirectory()) {
            check.losses().stream()
                    .takeWhile(_ -> losses.size() <= NAMED_FILES)
                    .forEach(losses::add);
        }
        if (check.lostSnapshot() != null) {
            snapshots.replace(check.lostSnapshot());
        }
        if (!check.strays().isEmpty()) {
            listener.get().setAside(check.strays());
        }
        report();
    }

    /**
     * Takes the next step of the repair, if one is due. Call this in each iteration of the event
     * loop, after the writes that Raft has asked for in that iteration have been queued for the
     * disk.
     */
    void turn() {
        long now = disk.watch().now();
        if (rewriteDue && !disk.isBusy() && (lastChance || rewrites.isDue(now))) {
            rewriteDue = false;
            lastChance = false;
            rewrites.made(now);
            disk.rewrite(raft.durableTail(), raft.handedOut() + 1, this::rewritten);
        } else if (abandoned) {
            stopOnceSaved();
        } else if (intactFrom > raft.firstIndex()) {
            raft.compactBefore(intactFrom);
            if (intactFrom <= raft.firstIndex()) {
                disk.check();
            }
        }
    }

    private void rewritten(long first) {
        diskFull = first == 0;
        if (diskFull) {
            // The rewrite failed because the disk is full. Do not count that as a failed attempt,
            // so that no pauses begin. Every check then leads to another rewrite, and the repair
            // continues as soon as there is space.
            rewrites.reset();
        } else {
            // Ask for the newest snapshot file to be verified. Whatever damaged the log may have
            // damaged that file too, and the node's next start depends on it.
            snapshots.doubt();
        }
        intactFrom = Math.max(intactFrom, first);
        if (intactFrom > raft.handedOut() + 1) {
            abandoned = true;
            disk.abandon();
        }
        snapshots.requireToStart(Math.min(intactFrom - 1, raft.handedOut()));
        report();
    }

    private void stopOnceSaved() {
        if (files.isUsable() && !snapshots.isNeededToStart() && !disk.isBusy()) {
            Configuration configuration = raft.configuration();
            String loss = named();
            disk.run(() -> {
                throw storage.abandonLog(configuration, loss);
            });
        }
    }

    private void report() {
        LostFiles next = judge();
        if (!next.equals(status)) {
            status = next;
            listener.get().changed(next);
        }
    }

    private LostFiles judge() {
        if (files.verdict().lacksDirectory()) {
            Stage stage = switch (files.verdict()) {
                case DIRECTORY_MOVED -> Stage.MOVED;
                case ACCESS_DENIED -> Stage.DENIED;
                default -> Stage.DIRECTORY;
            };
            return new LostFiles(stage, files.losses().getFirst());
        }
        if (losses.isEmpty()) {
            return LostFiles.NONE;
        }
        String obstacle = obstacle();
        if (obstacle == null) {
            return new LostFiles(Stage.REWRITING, named());
        }
        Stage stage = !diskFull && !futile && snapshots.missesChanges()
                ? Stage.NEEDS_COMPACTION
                : Stage.STUCK;
        return new LostFiles(stage, named() + "; " + obstacle);
    }

    /**
     * Returns why the repair cannot make progress, in words for the operator, or null if it can.
     */
    private @Nullable String obstacle() {
        if (diskFull) {
            return "the disk is full";
        }
        if (futile) {
            return "the rewritten files were lost too, so check the disk";
        }
        return snapshotsFail() ? snapshots.problem() : null;
    }

    private boolean snapshotsFail() {
        return snapshots.failures() - earlierFailures >= SNAPSHOT_ATTEMPTS;
    }

    private String named() {
        return String.join(", ", losses.stream().limit(NAMED_FILES).toList())
                + (losses.size() > NAMED_FILES ? ", and more" : "");
    }

    LostFiles status() {
        return status;
    }

    /**
     * Returns which files the node's next start would find lost if the node stopped now. Normally
     * that is the {@link #status}. But the status does not cover a snapshot that was found damaged
     * outside the regular checks. If the node needs a new snapshot and the last attempt to take one
     * has just failed, this method reports a stuck repair even if the status shows no loss.
     */
    LostFiles unsaved() {
        String failure = snapshots.recentFailure();
        return status.stage() == Stage.NONE && failure != null && snapshots.isNeededToStart()
                ? new LostFiles(Stage.STUCK, "the snapshot is damaged; " + failure)
                : status;
    }

    /**
     * Returns whether the node must neither send nor accept Raft messages, because it has abandoned
     * its log or cannot use its data directory.
     */
    boolean isWithdrawn() {
        return abandoned || files.verdict().lacksDirectory();
    }

    /**
     * Rejects an input of the event loop if the node {@link #isWithdrawn}. A Raft message is
     * dropped, and a write or a membership change is answered with a refusal. Other inputs are
     * never rejected. Returns true if the input was rejected, and the caller must then not process
     * it.
     */
    boolean turnsAway(Input input) {
        if (!isWithdrawn()) {
            return false;
        }
        if (input instanceof Input.Propose || input instanceof Input.ChangeMembers) {
            ((Input.Request) input)
                    .reply()
                    .refused(new Refusal(Refusal.Reason.NO_LEADER, cannotStore()));
            return true;
        }
        if (input instanceof Input.UploadSnapshot upload) {
            upload.reply().refused(new Refusal(Refusal.Reason.FAILED, cannotStore()));
            return true;
        }
        return input instanceof Input.Received || input instanceof Input.Receiving;
    }

    private String cannotStore() {
        return raft.self().node() + " can store nothing: " + status.text();
    }

    /**
     * Prepares for a stop of the node: checks the files at once, and gives a stuck repair one more
     * attempt without a pause.
     */
    void checkBeforeStop() {
        earlierFailures = Math.max(earlierFailures, snapshots.failures() - SNAPSHOT_ATTEMPTS + 1);
        diskFull = false;
        lastChance = true;
        snapshots.damage().hurry();
        disk.check();
    }

    /**
     * Returns whether the node is still writing or verifying files that its next start needs, so
     * that a stop should wait. A stuck repair does not count.
     */
    boolean isRepairing() {
        return status.stage() == Stage.REWRITING
                || status.stage() == Stage.NONE && snapshots.isInDoubt()
                || status.stage() == Stage.NONE
                        && snapshots.isNeededToStart()
                        && snapshots.recentFailure() == null;
    }
}
