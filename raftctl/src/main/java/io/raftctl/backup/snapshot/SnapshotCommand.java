package io.raftctl.backup.snapshot;

import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;

import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl snapshot}: groups the subcommands that take, save, check and restore snapshots.
 */
public final class SnapshotCommand extends VerbGroup {
    public SnapshotCommand() {
        super("""
                Save and restore backups; take and install snapshots
                Use 'save' and 'restore' for backups.
                Nodes also keep snapshots of their own, so that they can compact their logs.
                Use 'take', 'list' and 'install' for the nodes' own snapshots.
                $ raftctl snapshot save backup.snap
                $ raftctl snapshot verify backup.snap
                $ raftctl snapshot diff backup.snap
                $ raftctl snapshot restore backup.snap
                $ raftctl snapshot take --all
                $ raftctl snapshot list
                """);
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        if (name.is("take")) return new SnapshotTakeCommand();
        if (name.is("list")) return new SnapshotListCommand();
        if (name.is("save")) return new SnapshotSaveCommand();
        if (name.is("inspect")) return new SnapshotInspectCommand();
        if (name.is("verify")) return new SnapshotVerifyCommand();
        if (name.is("diff")) return new SnapshotDiffCommand();
        if (name.is("restore")) return new SnapshotRestoreCommand();
        if (name.is("install")) return new SnapshotInstallCommand();
        return null;
    }
}
