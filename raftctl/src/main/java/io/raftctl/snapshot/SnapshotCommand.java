package io.raftctl.snapshot;

import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import java.util.List;

/** {@code raftctl snapshot}: groups the verbs that take, save, check and restore snapshots. */
public final class SnapshotCommand implements Verb, VerbGroup {
    private final Globals globals;

    public SnapshotCommand(Globals globals) {
        this.globals = globals;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about("Takes snapshots of the state, keeps them as files, and restores them.");
        syntax.examples(
                "raftctl snapshot save backup.snap",
                "raftctl snapshot verify backup.snap",
                "raftctl snapshot restore backup.snap",
                "raftctl snapshot take --all",
                "raftctl snapshot list");
    }

    @Override
    public List<String> names() {
        return List.of("take", "list", "save", "inspect", "verify", "restore", "install");
    }

    @Override
    public Verb create(String name) {
        return switch (name) {
            case "take" -> new SnapshotTakeCommand(globals);
            case "list" -> new SnapshotListCommand(globals);
            case "save" -> new SnapshotSaveCommand(globals);
            case "inspect" -> new SnapshotInspectCommand(globals);
            case "verify" -> new SnapshotVerifyCommand(globals);
            case "restore" -> new SnapshotRestoreCommand(globals);
            case "install" -> new SnapshotInstallCommand(globals);
            default -> throw new IllegalArgumentException(name);
        };
    }
}
