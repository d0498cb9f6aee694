package io.raftctl.backup.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Option;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.config.NodeFile;
import io.raftctl.storage.files.RewindableFile;
import io.raftctl.storage.files.StartRevision;
import io.raftctl.storage.past.RestoreSource;
import io.raftctl.storage.past.SnapshotArgument;
import io.raftd.client.ClusterClient;
import io.raftd.keys.KeyRange;
import io.raftd.text.Step;
import java.nio.file.Path;
import java.time.Duration;

/**
 * {@code raftctl snapshot restore}: restores a snapshot file into a running cluster, or into the
 * data directory of a new cluster.
 */
final class SnapshotRestoreCommand extends Verb {
    private final SnapshotArgument file = new SnapshotArgument(syntax, """
            snapshot file, DIR/ for the newest backup in a directory, or - for stdin
            """);
    private final Option<String> prefix = syntax.text(
                    "--prefix PREFIX", "restore only the keys with this prefix")
            .narrowing();
    private final Option<Path> directory = SharedOptions.dataDirectory(
            syntax, "create a new cluster in this new or empty directory");
    private final Option<String> id =
            syntax.text("--id ID", "with --data-dir: id of the new cluster's first node");
    private final Option<String> listen =
            syntax.text("--listen HOST:PORT", "with --data-dir: address of the first node");
    private final Option<Path> config = SharedOptions.config(syntax, """
            read the connection settings from a node's configuration file; with --data-dir, read
            --id and --listen from that file
            """);
    private final Option<Long> bump = syntax.number(
            "--bump-revision N", "set the revision at least N above the file's revision");
    private final Flag force = syntax.flag("--force", """
            replace keys even if the file is from another cluster
            """);
    private final Flag insecure = SharedOptions.insecure(syntax);
    private final Flag dryRun = SharedOptions.dryRun(syntax);
    private final Value<Duration> stallTimeout = SharedOptions.transferStall(syntax);

    SnapshotRestoreCommand() {
        super(Effect.CHANGES_KEYS, """
                Replace all keys with the keys in a file
                Verifies the file, then asks for confirmation.
                All permanent keys are replaced in one atomic write, on all nodes. Until that write,
                no key changes. The history of earlier changes is discarded.
                The file's expiring keys are restored next, each with its remaining TTL. Locks are
                never restored. An expiring key that is already in the cluster stays as it is,
                unless the same key is permanent in the file.
                If the cluster has no users, the file's users, roles and authentication setting are
                restored first. The members and the client sessions do not change.
                The store's revision (its counter of changes) never goes back. If the file is from
                another cluster, the revision jumps ahead, as it does with --data-dir.

                With --prefix, only the keys with that prefix change, and the history stays. These
                are ordinary writes, which watches see. The restore is atomic if it has at most 128
                changes that total at most 1 MiB (less with a small --max-request). The plan says
                whether it is atomic. If the command stops partway, run it again.

                With --data-dir, the command does not restore into a running cluster. It creates a
                new cluster in DIR and contacts no node.
                That cluster has a new id, one voter, and the file's keys, users and sessions.
                Its history is empty. Each granted lease restarts with its full TTL, and a key that
                was written with --ttl keeps its expiry time. The initial revision is derived from
                the clock. Lock tokens (RAFTCTL_LOCK_TOKEN) are revisions, so new tokens are higher
                than those of all earlier clusters.
                Add more nodes with 'raftd --join' and 'raftctl member add'.

                Input from a pipe is first copied to TMPDIR (default /tmp).
                Exit code 6: DIR is not empty, or the restore needs --force or --insecure.
                Exit code 7: the file does not exist.
                Exit code 9: the file is damaged.
                Exit code 10: the restore may or may not have happened.
                Exit code 11: the restore is incomplete; run the command again.
                $ raftctl snapshot restore backup.snap
                $ raftctl snapshot restore backup.snap --yes -o json
                $ raftctl snapshot restore backups/ --prefix app/
                $ gunzip <backup.snap.gz | raftctl snapshot restore - --yes
                $ raftctl snapshot restore backup.snap --data-dir n1 --id n1 --listen h1:7001
                """);
    }

    @Override
    protected void run() {
        if (prefix.get() != null && directory.get() != null) {
            throw Failure.usage("--prefix cannot be used with --data-dir")
                    .withNext("omit --prefix to restore all keys");
        }
        if (bump.get() != null
                && (bump.get() < StartRevision.MARGIN || bump.get() >= StartRevision.LIMIT)) {
            throw Failure.usage("--bump-revision " + bump.get()
                            + " is out of range: it must be between " + StartRevision.MARGIN
                            + " and 2^53")
                    .withNext("omit --bump-revision to derive the revision from the clock");
        }
        if (config.get() != null) {
            applyConfig(config.get());
        }
        if (directory.get() != null) {
            if (id.get() == null || listen.get() == null) {
                throw Failure.usage("--data-dir needs --id and --listen")
                        .withNext("specify the first node, such as --id n1 --listen 10.0.0.1:7001");
            }
            file.resolveDirectory(globals());
            OfflineRestore.run(
                    globals(),
                    new OfflineRestore.Arguments(
                            file,
                            directory.get(),
                            id.get(),
                            listen.get(),
                            config.get(),
                            bump.get(),
                            dryRun.isSet()));
        } else if (bump.get() != null && prefix.get() != null) {
            throw Failure.usage("--bump-revision cannot be used with --prefix")
                    .withNext("omit --prefix to restore all keys");
        } else if (id.get() != null || listen.get() != null) {
            throw Failure.usage("--id and --listen need --data-dir")
                    .withNext(
                            "add --data-dir DIR to create a new cluster",
                            "or omit --id and --listen to restore into the running cluster");
        } else {
            file.resolveDirectory(globals());
            restoreOnline();
        }
    }

    private void applyConfig(Path path) {
        NodeFile settings = new NodeFile(path);
        if (directory.get() == null) {
            globals().connection().useNodeFile(settings, path);
        } else {
            id.inherit(settings.id());
            listen.inherit(settings.address());
        }
    }

    private void restoreOnline() {
        try (RewindableFile opened = file.open(globals())) {
            KeyRange range = KeyRange.prefix(
                    prefix.get() == null ? new byte[0] : prefix.get().getBytes(UTF_8));
            RestoreSource source = RestoreSource.read(globals(), opened, range);
            RestoreGuard guard = new RestoreGuard(
                    opened.input().name(), source.contents(), force.isSet(), insecure.isSet());
            if (prefix.get() == null) {
                new OnlineRestore(globals(), stallTimeout.get(), source, guard)
                        .run(bump.get(), dryRun.isSet());
                if (dryRun.isSet()) {
                    globals()
                            .hint(Step.note("To see which keys differ:")
                                    .command("snapshot", "diff", opened.input().path()));
                }
            } else {
                try (ClusterClient client = globals().clients().forBulk()) {
                    new PrefixRestore(globals(), client, source, prefix.get())
                            .run(guard, dryRun.isSet());
                }
            }
        }
    }
}
