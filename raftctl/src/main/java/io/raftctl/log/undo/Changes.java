package io.raftctl.log.undo;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.storage.files.Replay;
import io.raftctl.storage.files.ReplayedChanges;
import io.raftctl.storage.past.ChangeHistory;
import io.raftctl.storage.past.PastState;
import io.raftctl.storage.remote.ClusterLog;
import io.raftd.files.ByteMeters;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ChangePage;
import io.raftd.protocol.wire.ChangePage.KeyChange;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * All changes of some keys since a log entry, in order. They come from the cluster's history if
 * that reaches back so far. Otherwise a replay of the log supplies them until the history takes
 * over.
 */
final class Changes {
    private final Globals globals;
    private final ClusterProbe probe;
    private final ChangeHistory history;
    private final KeyRange keys;
    private final IndexRange entries;
    private final Consumer<KeyChange> to;
    private final LongConsumer meter;
    private @Nullable ReplayedChanges replay;

    private long nextRevision;

    /** Whether all changes of the entries have been passed on. Later ones need no old state. */
    private boolean passed;

    Changes(
            Globals globals,
            ClusterProbe probe,
            KeyRange keys,
            IndexRange entries,
            Consumer<KeyChange> to) {
        this.globals = globals;
        this.probe = probe;
        this.history = new ChangeHistory(probe.client());
        this.keys = keys;
        this.entries = entries;
        this.to = to;
        meter = globals.progress().begin("Reading the changes", ByteMeters.UNKNOWN);
    }

    /** Chooses between the history and a replay, and passes on the changes up to now. */
    void begin(ClusterLog log) {
        Long revision = history.revisionOf(entries.from());
        if (revision == null) {
            Replay before = PastState.at(globals, probe, log, entries.from() - 1);
            replay = new ReplayedChanges(
                    before, keys, to.andThen(change -> meter.accept(change.getSerializedSize())));
        } else {
            nextRevision = revision;
        }
        catchUp();
    }

    /** Passes on the changes since the last call. */
    void catchUp() {
        if (replay != null) {
            advance(replay, ClusterLog.current(globals, probe));
            nextRevision = replay.revision() + 1;
            passed = true;
        }

        Long next = history.read(keys, nextRevision, () -> !passed, this::pass);
        if (next != null) {
            nextRevision = next;
            passed = true;
        } else if (replay != null) {
            catchUp();
        } else {
            throw new Failure(
                            ErrorCode.NOT_FOUND,
                            "the changes that the undo needs have been compacted from the history")
                    .withNext("run this command again to read them from the log");
        }
    }

    private void pass(ChangePage page) {
        replay = null;
        meter.accept(page.getSerializedSize());
        for (KeyChange change : page.getChangesList()) {
            passed |= change.getLogIndex() > entries.to();
            to.accept(change);
        }
    }

    private void advance(ReplayedChanges changes, ClusterLog log) {
        while (changes.index() < log.lastIndex()) {
            Failure.checkInterrupted();
            changes.applyPage(log);
            if (changes.index() < log.lastIndex()) {
                globals.progress()
                        .show(
                                changes.index() - entries.from(),
                                log.lastIndex() - entries.from(),
                                "Replaying entry " + (changes.index() + 1));
            }
        }
    }
}
