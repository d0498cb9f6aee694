package io.raftctl.backup.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Option;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Listing;
import io.raftctl.storage.files.InputFile;
import io.raftctl.storage.keys.PinnedRange;
import io.raftctl.storage.keys.Store;
import io.raftctl.storage.past.BackupKeys;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import io.raftd.text.Step;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** {@code raftctl snapshot diff}: compares a backup with another one, or with the cluster. */
final class SnapshotDiffCommand extends Verb {
    private final Value<Path> first = syntax.path("A", """
            snapshot file, DIR/ for the newest backup in a directory, or - for stdin
            """).required();
    private final Option<Path> second =
            syntax.path("B", "another backup, in the same form as A (default: the cluster)");
    private final Value<String> prefix = syntax.text(
                    "--prefix PREFIX", "compare only the keys with this prefix")
            .narrowing()
            .orElse("");

    /** What was compared: a backup, or the cluster if {@code file} is null. */
    private record Side(@Nullable InputFile file, String clusterId, long revision) {
        static Side of(BackupKeys backup) {
            return new Side(backup.input(), backup.clusterId(), backup.revision());
        }

        String text() {
            return (file == null ? "the cluster" : file.name()) + " (revision " + revision + ")";
        }

        void json(Json json, String name) {
            json.object(
                    name,
                    () -> json.put("file", file == null ? null : file.path().toString())
                            .put("clusterId", clusterId)
                            .put("revision", revision));
        }
    }

    private record Sides(Side before, Side after) {}

    SnapshotDiffCommand() {
        super(Effect.READS_CLUSTER, """
                List the keys that differ from a backup
                Lists the keys that were added, changed and deleted from A to B, in byte order, and
                counts them. The table shortens long values unless you use -o wide.
                A key has changed if its value differs. Revisions, versions and leases are not
                compared, so a key that was restored, rewritten or copied to another cluster with
                the same value is unchanged. Expiring keys, such as locks, are compared like all
                others.
                With B, the command contacts no node. Without B, it reads the cluster's keys at one
                revision. This read can fail if the node goes down, or if the output is blocked for
                60 s.
                Exit code 0: the list is complete, whether or not keys differ.
                Exit code 7: a file does not exist.
                Exit code 9: a file is damaged.
                $ raftctl snapshot diff backup.snap
                $ raftctl snapshot diff monday.snap tuesday.snap --prefix app/
                $ raftctl snapshot diff backups/ -o jsonl | jq -r .key
                """);
    }

    @Override
    protected void run() {
        if (InputFile.isStream(first.get()) && first.get().equals(second.get())) {
            throw Failure.usage("A and B cannot both be read from stdin")
                    .withNext("specify a file for one of them");
        }
        if (second.get() != null
                && !InputFile.isStream(second.get())
                && Files.notExists(second.get())) {
            throw new Failure(ErrorCode.NOT_FOUND, second.get() + " does not exist")
                    .withNext("check the file name; to filter by key prefix, use --prefix");
        }
        Listing<Difference> listing = globals().output().listing(Difference.SHAPE);
        KeyDiff diff = new KeyDiff(listing);
        Sides sides = BackupKeys.read(
                globals(),
                first.get(),
                before -> new Sides(Side.of(before), compare(diff, before)));
        diff.flush();
        listing.end(json -> {
            diff.json(json);
            json.put("prefix", prefix.get());
            sides.before.json(json, "before");
            sides.after.json(json, "after");
        });
        if (!globals().format().isJson()) {
            summarize(diff, sides.before, sides.after);
        }
    }

    private Side compare(KeyDiff diff, BackupKeys before) {
        KeyRange range = KeyRange.prefix(prefix.get().getBytes(UTF_8));
        if (second.get() != null) {
            return BackupKeys.read(globals(), second.get(), after -> {
                diff.compare(before.keys(range), after.keys(range));
                return Side.of(after);
            });
        }
        try (ClusterClient client = globals().clients().forBulk()) {
            PinnedRange after = new PinnedRange("output", 0, page -> read(client, page));
            diff.compare(before.keys(range), after.keys(range));
            return new Side(null, String.valueOf(client.cluster()), after.revision());
        }
    }

    private static TxnResult.OpResult read(ClusterClient client, Txn.Range.Builder page) {
        Outcome outcome = Store.of(client).attempt(page);
        if (outcome.response().getRejection().getCause() == Rejection.Cause.COMPACTED) {
            throw Failure.of(outcome)
                    .withNext(Step.of("compare with a new backup instead:")
                            .command("snapshot", "save", "FILE"));
        }
        return Failure.check(outcome).response().getTxn().getResults(0);
    }

    private void summarize(KeyDiff diff, Side before, Side after) {
        globals().say("From " + before.text() + " to " + after.text() + ":");
        globals().say("  " + diff.summary());
        if (!before.clusterId.equals(after.clusterId)) {
            globals()
                    .say("The two sets of keys are from different clusters: "
                            + before.clusterId.substring(0, 8) + " and "
                            + after.clusterId.substring(0, 8));
        }
        if (diff.isEmpty() && !prefix.get().isEmpty()) {
            globals()
                    .say("Neither side has a key with the prefix '" + prefix.get() + "'"
                            + (prefix.get().contains("*")
                                    ? "; in a prefix, * is not a wildcard"
                                    : ""));
        }
    }
}
