package io.raftctl.backup.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.raftctl.backup.etcd.ImportTarget.Readiness;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Option;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.storage.files.InputFile;
import io.raftctl.storage.files.RewindableFile;
import io.raftctl.storage.past.RestoreSteps;
import io.raftd.client.ClusterClient;
import io.raftd.keys.KeyRange;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HashSet;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Implements {@code raftctl import etcd}, which copies the data of etcd to raftd: exactly if it
 * can, and otherwise by a merge.
 */
final class ImportEtcdCommand extends Verb {
    private static final String START_AGAIN =
            "import into a new cluster, with empty data directories";
    private static final String AS_ROOT =
            "use a --user that has the root role, or import a backup with --file";

    private final EtcdOptions options = new EtcdOptions("import");
    private final Option<Path> file = syntax.path("--file FILE", """
            import from an etcd backup or from etcd's member/snap/db file; use - for stdin
            """);
    private final Value<String> prefix = syntax.text(
                    "--prefix PREFIX", "merge only the keys with this prefix")
            .narrowing()
            .orElse("");
    private final Flag merge = syntax.flag(
            "--merge",
            "merge even if an exact copy is possible, and keep everything"
                    + " that exists only in raftd");
    private final Flag insecure = SharedOptions.insecure(syntax);
    private final Flag force = syntax.flag("--force", """
            in a merge, also overwrite keys that are attached to a different lease
            """);
    private final Flag dryRun =
            SharedOptions.dryRun(syntax, "compare etcd's data with raftd's, but import nothing");

    ImportEtcdCommand() {
        super(Effect.CHANGES_KEYS, """
                Copy data from a running etcd or from an etcd backup
                If no client has written to raftd, the command makes an exact copy, including
                revisions, leases and users. This copy replaces any earlier import. Otherwise the
                command merges etcd's keys and leases with raftd's, and the keys get new revisions.
                The command asks for confirmation before it replaces anything. Stop all writes to
                etcd first, because later writes are not copied.
                --endpoints, --cacert, --cert, --key and --user refer to etcd. --to, --tls and
                --context refer to raftd.
                Exit code 6: a merge would keep previously imported keys or users that etcd no
                longer has (add --merge to allow this). The code is also 6 if the merge must raise
                raftd's revision and you are not an admin.
                Exit code 11: the copy may be incomplete, for one of these reasons:
                  - etcd's data changed during the copy, which is normal in a rehearsal.
                  - etcd stopped answering.
                  - The file is not a backup, and may be missing the latest writes.
                  - A merge skipped a key that is attached to a different lease in raftd.
                $ raftctl import etcd --endpoints 127.0.0.1:2379 --dry-run
                $ raftctl import etcd --endpoints etcd1:2379 --cacert ca.pem --to node1:7001
                $ raftctl import etcd --file backup.db
                """);
    }

    @Override
    protected void adapt(CommandSpec spec) {
        options.adapt(spec, "--to");
    }

    @Override
    protected void run() throws IOException {
        try {
            ImportReport report = file.get() == null ? fromEtcd() : fromFile(file.get());
            print(report);
            if (!globals().format().isJson()) {
                report.whyUnchanged().forEach(globals()::say);
            }
            report.notes().forEach(globals()::warn);
            if (!dryRun.isSet()) {
                report.checkComplete();
            }
        } catch (Failure e) {
            throw e.checking("that --to lists raftd's nodes");
        }
    }

    private ImportReport fromEtcd() throws IOException {
        try (EtcdConnection etcd = options.connect(globals());
                ClusterClient client = globals().clients().create(EtcdOptions.TIMEOUT);
                ImportTarget target = new ImportTarget(client, range())) {
            EtcdSource source = new EtcdSource(etcd, range());
            Readiness raftd = readiness(target);
            if (raftd.obstacle() != null && raftd.importedAt() == 0) {
                return merge(source, target, raftd.obstacle());
            }
            try (FileChannel copy = RewindableFile.temporary(SnapshotDownload.NAME, scratch())) {
                String refusal = new SnapshotDownload(globals(), scratch(), copy).from(etcd);
                if (refusal == null) {
                    return fromSnapshot(
                            read(SnapshotDownload.NAME, copy), source, client, target, raftd);
                }
                String reason = requireNonNullElse(raftd.obstacle(), refusal);
                new EarlierImport(globals(), source, target, raftd.importedAt())
                        .checkMerge(reason, raftd.obstacle() == null ? AS_ROOT : START_AGAIN);
                return merge(source, target, reason);
            }
        }
    }

    private ImportReport fromFile(Path path) {
        if (options.isGiven()) {
            throw Failure.usage("--file cannot be used with --endpoints, --cacert, --cert, --key"
                            + " or --user, which refer to a running etcd")
                    .withNext("specify raftd's nodes with --to, and its certificates with --tls");
        }
        if (InputFile.isStream(path) && globals().console().isTerminal("STDIN")) {
            throw Failure.usage("cannot read a backup from a terminal")
                    .withNext("specify a file, or pipe the backup into this command");
        }
        InputFile input =
                new InputFile(path, globals().console().in(), globals().progress());
        try (RewindableFile opened = RewindableFile.open(input, scratch());
                ClusterClient client = globals().clients().create(EtcdOptions.TIMEOUT);
                ImportTarget target = new ImportTarget(client, range())) {
            EtcdSnapshot snapshot = read(input.name(), opened.channel());
            if (snapshot.lacksMetaPage()) {
                globals()
                        .warn("warning: one of the two meta pages of " + input.name()
                                + " is damaged; using the other one, which is at revision "
                                + snapshot.revision());
            }
            return fromSnapshot(snapshot, snapshot, client, target, readiness(target));
        }
    }

    /** Asks raftd, unless the operator wants a merge, to which no earlier import matters. */
    private Readiness readiness(ImportTarget target) {
        if (merge.isSet() || !prefix.get().isEmpty()) {
            return new Readiness(merge.isSet() ? "of --merge" : "of --prefix", 0);
        }
        return target.readiness();
    }

    private EtcdSnapshot read(String name, FileChannel channel) {
        return EtcdSnapshot.read(name, channel, range(), globals().progress());
    }

    /** Imports exactly if it can. {@code origin} is the snapshot, or the etcd that sent it. */
    private ImportReport fromSnapshot(
            EtcdSnapshot snapshot,
            KeySource origin,
            ClusterClient client,
            ImportTarget target,
            Readiness raftd) {
        EarlierImport earlier = new EarlierImport(globals(), snapshot, target, raftd.importedAt());
        if (raftd.obstacle() != null) {
            earlier.checkMerge(raftd.obstacle(), START_AGAIN);
            return merge(origin, target, raftd.obstacle());
        }
        if (earlier.isFromAnotherEtcd()) {
            earlier.checkMerge("it may come from a different etcd cluster", START_AGAIN);
            return merge(origin, target, "raftd contains an import from a different etcd cluster");
        }
        RestoreSteps steps =
                RestoreSteps.ofImport(globals(), client, globals().timeout(EtcdOptions.TIMEOUT));
        return new ExactImport(globals(), snapshot, target, steps).run(origin, dryRun.isSet());
    }

    private ImportReport merge(KeySource source, ImportTarget target, String reason) {
        return new MergingImport(
                        globals(),
                        source,
                        target,
                        reason,
                        insecure.isSet(),
                        force.isSet(),
                        new HashSet<>())
                .run(dryRun.isSet());
    }

    private KeyRange range() {
        return KeyRange.prefix(prefix.get().getBytes(UTF_8));
    }

    private Path scratch() {
        return RewindableFile.scratch(globals().console().environment());
    }
}
