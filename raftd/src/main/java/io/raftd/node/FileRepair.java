package io.raftd.node;

import io.raftd.node.LostFiles.Stage;
import io.raftd.node.port.FileCheck;
import io.raftd.node.port.FileCheck.Verdict;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Storage;
import io.raftd.raft.Raft;
import io.raftd.raft.model.Configuration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes a node's state anew from memory when another program has deleted, replaced or cut its
 * files, or when a read finds one damaged.
 *
 * <ol>
 *   <li>The hard state and the end of the log are written again. Only this step holds up writes.
 *   <li>If the log then has a gap, or the snapshot is lost, a new snapshot is taken.
 *   <li>The log is compacted to the end of the gap.
 * </ol>
 *
 * No snapshot can cover a gap with entries that the node has not applied. The node then saves what
 * it has applied, and stops as one that has lost its log.
 *
 * <p>If the files are still unusable after the first step, that is repeated as
 * {@link RepairAttempts} allows. Once it has to pause, the repair counts as stuck.
 */
final class FileRepair {
    private static final int NAMED_FILES = 3;

    /** One snapshot may fail because its own file was deleted with the others. */
    private static final int SNAPSHOT_ATTEMPTS = 2;

    private final Raft raft;
    private final DiskQueue disk;
    private final Storage storage;
    private final SnapshotCoordinator snapshots;
    private final Supplier<LostFiles.Listener> listener;

    /** The first few losses since the files were last intact. */
    private final Set<String> losses = new LinkedHashSet<>();

    private final RepairAttempts rewrites = new RepairAttempts();

    private FileCheck files = FileCheck.INTACT;
    private LostFiles status = LostFiles.NONE;
    private boolean rewriteDue;
    private boolean diskFull;

    /** Whether a check has found the files unusable after the rewrites that need no pause. */
    private boolean futile;

    /** Whether a stop waits for one more rewrite. */
    private boolean lastChance;

    private boolean abandoned;
    private long intactFrom;

    /** How many snapshots had failed before this repair. */
    private long earlierFailures;

    FileRepair(
            Raft raft,
            DiskQueue disk,
            Storage storage,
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
                    .takeWhile(loss -> losses.size() <= NAMED_FILES)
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

    /** Takes the next step. Call this after the core's writes of a turn are queued. */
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
            // Each check tries again, so that the node goes on as soon as there is space.
            rewrites.reset();
        } else {
            // Whatever has hit the log may have hit the snapshot, on which a start now depends.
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
            return new LostFiles(stage, files.losses().get(0));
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

    /** Returns why the repair gets no further, or null. */
    private @Nullable String obstacle() {
        if (diskFull) {
            return "the disk is full";
        }
        if (futile) {
            return "new files are lost too, so check the disk";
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

    /** Works like {@link #status}, but also counts a damaged snapshot that cannot be replaced. */
    LostFiles unsaved() {
        String failure = snapshots.recentFailure();
        return status.stage() == Stage.NONE && failure != null && snapshots.isNeededToStart()
                ? new LostFiles(Stage.STUCK, "the snapshot is damaged; " + failure)
                : status;
    }

    /** Returns whether the node must neither send nor take the messages of Raft. */
    boolean isWithdrawn() {
        return abandoned || files.verdict().lacksDirectory();
    }

    /** Drops a message or refuses a write if the node has withdrawn, and returns whether it did. */
    boolean turnsAway(Input input) {
        if (!isWithdrawn()) {
            return false;
        }
        if (input instanceof Input.Propose || input instanceof Input.ChangeMembers) {
            String problem = raft.self().node() + " can store nothing: " + status.text();
            ((Input.Request) input).reply().refused(new Refusal(Refusal.Reason.NO_LEADER, problem));
            return true;
        }
        return input instanceof Input.Received || input instanceof Input.Receiving;
    }

    /** Checks the files at once, and gives a repair that has failed one more attempt. */
    void checkBeforeStop() {
        earlierFailures = Math.max(earlierFailures, snapshots.failures() - SNAPSHOT_ATTEMPTS + 1);
        diskFull = false;
        lastChance = true;
        snapshots.damage().hurry();
        disk.check();
    }

    /** Returns whether the node is writing something that its next start needs. */
    boolean isRepairing() {
        return status.stage() == Stage.REWRITING
                || status.stage() == Stage.NONE && snapshots.isInDoubt()
                || status.stage() == Stage.NONE
                        && snapshots.isNeededToStart()
                        && snapshots.recentFailure() == null;
    }
}
