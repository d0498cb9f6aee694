package io.raftctl.snapshot;

import io.raftctl.backup.SnapshotArgument;
import io.raftctl.backup.SnapshotTimeouts;
import io.raftctl.cli.Failure;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cli.config.NodeFile;
import io.raftctl.offline.NewCluster;
import io.raftctl.offline.RestoreSource;
import io.raftctl.offline.RewindableFile;
import io.raftd.client.ClusterClient;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl snapshot restore}: restores a snapshot file into a running cluster, or into the
 * data directory of a new cluster.
 */
final class SnapshotRestoreCommand extends Verb implements Callable<Integer> {
    /**
     * The largest value of {@code --bump-revision}. It keeps revisions well below 2^53, because
     * many JSON parsers round larger numbers.
     */
    private static final long MAX_BUMP = 1_000_000_000_000_000L;

    /**
     * The {@code --bump-revision} to advise. It exceeds the default jumps of 999 restores and
     * recoveries, or a year of 30,000 writes a second.
     */
    private static final String LARGE_BUMP = "1_000_000_000_000";

    private final SnapshotArgument file = new SnapshotArgument();

    private @Nullable Path directory;
    private @Nullable String id;
    private @Nullable String listen;
    private @Nullable Long bump;
    private @Nullable String prefix;
    private @Nullable Path config;
    private boolean dryRun;

    private final SnapshotTimeouts timeouts = new SnapshotTimeouts();

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Replace all keys with the keys in a file",
                "Verifies the file, then asks for confirmation.",
                "The file may come from another cluster. The revision then jumps past the"
                        + " file's, as it does with --data-dir.",
                "All keys change in one write, on all nodes. Until that write, nothing changes.",
                "The store's revision (its counter of changes) keeps growing and is not"
                        + " reset to the file's revision. The restore does not change the"
                        + " members, users, roles or client sessions. It also does not change the"
                        + " cluster's clock, which determines when sessions expire.",
                "The file's expiring keys, such as locks, are not restored. The cluster's"
                        + " current expiring keys stay in place. The history of earlier changes"
                        + " is discarded.",
                "",
                "With --prefix, only the keys with that prefix change, and the history stays."
                        + " These are ordinary writes, which watches see. Up to 128 changes of"
                        + " 1 MiB in all (less with a small --max-request) are atomic, and the plan"
                        + " says whether yours are. If the command stops partway, run it again."
                        + " It counts and names the expiring keys that it leaves out.",
                "",
                "With --data-dir, the command does not restore into a running cluster. It"
                        + " creates a new cluster in DIR and contacts no node.",
                "That cluster has a new id, one voter, and the file's keys, users and sessions.",
                "Its history is empty, and each expiring key starts again with its full"
                        + " time to live. Its revision is the file's revision plus"
                        + " 1,000,000,000. Lock tokens (RAFTCTL_LOCK_TOKEN) are revisions, so"
                        + " this jump keeps new tokens above the old cluster's tokens.",
                "If you have restored or recovered since this backup was saved, or there may have"
                        + " been a billion writes since then, lock tokens can repeat. To prevent"
                        + " that, add --bump-revision " + LARGE_BUMP + ". If you have already"
                        + " used that number since the backup, make its first digit 2, the next"
                        + " time 3, and so on.",
                "Add more nodes with 'raftd --join' and 'raftctl member add'.",
                "",
                "Input from a pipe is first copied to TMPDIR (default /tmp).",
                "Exit code 6: DIR is not empty.",
                "Exit code 7: the file does not exist.",
                "Exit code 9: the file is damaged.",
                "Exit code 10: the restore may or may not have happened.");
        file.describe(
                syntax, "snapshot file, DIR/ for the newest intact backup there, or - for stdin");
        syntax.option("--prefix")
                .label("PREFIX")
                .about("restore only the keys with this prefix")
                .takes(String.class, value -> prefix = value);
        SharedOptions.dataDirectory(syntax)
                .about("create a new cluster in this new or empty directory")
                .takes(Path.class, value -> directory = value);
        syntax.option("--id")
                .label("ID")
                .about("with --data-dir: id of the only voter")
                .takes(String.class, value -> id = value);
        syntax.option("--listen")
                .label("HOST:PORT")
                .about("with --data-dir: address of the only voter")
                .takes(String.class, value -> listen = value);
        SharedOptions.config(syntax)
                .about("a node's configuration, which names the cluster; with --data-dir, it"
                        + " gives --id and --listen")
                .takes(Path.class, value -> config = value);
        syntax.option("--bump-revision")
                .label("N")
                .about("revisions to skip after the file's (default 1000000000)")
                .takes(Long.class, value -> bump = value);
        SharedOptions.dryRun(syntax).flag(on -> dryRun = on);
        timeouts.describe(syntax);
        syntax.examples(
                "raftctl snapshot restore backup.snap",
                "raftctl snapshot restore backup.snap --yes -o json",
                "raftctl snapshot restore backups/ --prefix app/",
                "gunzip <backup.snap.gz | raftctl snapshot restore - --yes",
                "raftctl snapshot restore backup.snap --data-dir n1 --id n1 --listen h1:7001");
    }

    @Override
    public Integer call() {
        if (prefix != null && (prefix.isEmpty() || directory != null)) {
            throw Failure.usage(
                            prefix.isEmpty()
                                    ? "the prefix is empty"
                                    : "--prefix cannot be used with --data-dir")
                    .withNext("omit --prefix to restore all keys");
        }
        if (bump != null && (bump < NewCluster.DEFAULT_BUMP || bump > MAX_BUMP)) {
            throw Failure.usage("--bump-revision " + bump + " is not between "
                            + NewCluster.DEFAULT_BUMP + " and " + MAX_BUMP)
                    .withNext("for a second restore: --bump-revision " + LARGE_BUMP);
        }
        if (config != null) {
            applyConfig(config);
        }
        if (directory != null) {
            if (id == null || listen == null) {
                throw Failure.usage("--data-dir needs --id and --listen")
                        .withNext("name the first node, such as --id n1 --listen 10.0.0.1:7001");
            }
            file.resolveDirectory(globals());
            long skipped = bump == null ? NewCluster.DEFAULT_BUMP : bump;
            OfflineRestore.run(
                    globals(),
                    new OfflineRestore.Arguments(
                            file, directory, id, listen, config, skipped, dryRun));
        } else if (bump != null && prefix != null) {
            throw Failure.usage("--bump-revision cannot be used with --prefix")
                    .withNext("omit --prefix to restore all keys");
        } else if (id != null || listen != null) {
            throw Failure.usage("--id and --listen need --data-dir")
                    .withNext(
                            "add --data-dir DIR to create a new cluster",
                            "or omit them to restore into the running cluster");
        } else {
            file.resolveDirectory(globals());
            restoreOnline();
        }
        return 0;
    }

    private void applyConfig(Path path) {
        NodeFile settings = new NodeFile(path);
        if (directory == null) {
            globals().connection().useNodeFile(settings, path);
        } else {
            id = id == null ? settings.id() : id;
            listen = listen == null ? settings.address() : listen;
        }
    }

    private void restoreOnline() {
        try (RewindableFile opened = file.open(globals())) {
            RestoreSource source = RestoreSource.read(opened);
            if (prefix == null) {
                OnlineRestore restore = new OnlineRestore(globals(), timeouts, opened.input());
                globals().output().print(restore.execute(source, bump, dryRun));
            } else {
                try (ClusterClient client = globals().clients().forBulk()) {
                    new PrefixRestore(globals(), client, opened.input(), source, prefix)
                            .run(dryRun);
                }
            }
        }
    }
}
