package io.raftctl.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftctl.backup.BackupKeys;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.KeyCursor;
import io.raftctl.cluster.PinnedRange;
import io.raftd.client.ClusterClient;
import io.raftd.files.ByteMeters;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.wire.TxnResult;
import io.raftd.text.Phrases;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code raftctl kv export}, which prints keys and their values as JSON lines. All keys
 * are read at the same revision.
 */
final class KvExportCommand extends Verb implements Callable<Integer> {
    private final SnapshotOption snapshot = new SnapshotOption();
    private String prefix = "";
    private @Nullable Long at;
    private long exported;
    private long expiring;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Print keys as JSON lines",
                "All keys are read at one revision. Keys that expire, such as locks,"
                        + " are left out. The output is complete only if the exit code is 0."
                        + " 'raftctl kv import' reads this format.",
                SnapshotOption.HELP
                        + " It does so before it prints any key, so input from a pipe is first"
                        + " copied to TMPDIR (default /tmp).");
        syntax.optionalParameter("PREFIX")
                .about("export only keys that start with this text (default: all keys)")
                .takes(String.class, value -> prefix = value);
        syntax.option("--at")
                .label("REVISION")
                .about("export the keys as they were at this revision")
                .takes(Long.class, value -> at = value);
        snapshot.describe(syntax);
        syntax.examples(
                "raftctl kv export config/ >config.jsonl",
                "raftctl kv export config/ --at 1200 | raftctl kv import - --yes",
                "raftctl kv export config/ --snapshot backup.snap >config.jsonl");
    }

    @Override
    public Integer call() {
        KvCommand.checkStreamFormat(globals(), "kv export");
        globals().output().indivisible();
        snapshot.checkAbsent(false, at);
        KeyRange range = KeyRange.prefix(prefix.getBytes(UTF_8));
        Path path = snapshot.path();
        long revision = path == null
                ? exportCluster(range)
                : BackupKeys.readVerified(
                        globals(), path, backup -> export(backup.keys(range), backup::revision));
        if (exported + expiring == 0) {
            KvCommand.explainNoMatch(globals(), prefix, snapshot.words());
        }
        if (!globals().format().isJson()) {
            globals()
                    .say("Exported " + Phrases.count(exported, "key")
                            + (prefix.isEmpty() ? "" : " with the prefix '" + prefix + "'")
                            + " at revision " + revision
                            + (expiring == 0
                                    ? ""
                                    : "; left out " + Phrases.count(expiring, "expiring key")));
        }
        return 0;
    }

    private long exportCluster(KeyRange range) {
        long revision = at == null ? 0 : KvCommand.revision("--at", at);
        try (ClusterClient client = globals().clients().forBulk()) {
            KvRequests requests = new KvRequests(globals(), client);
            LongConsumer meter = globals().delayedProgress().begin("Exporting", ByteMeters.UNKNOWN);
            PinnedRange pinned = new PinnedRange("export", revision, next -> {
                TxnResult.OpResult page = requests.range(next, false);
                meter.accept(page.getSerializedSize());
                return page;
            });
            return export(pinned.keys(range), pinned::revision);
        }
    }

    /** Prints all keys, and returns their revision. */
    private long export(KeyCursor<io.raftd.protocol.wire.KeyValue> keys, LongSupplier revision) {
        while (keys.hasNextPage()) {
            print(keys.nextPage(), revision.getAsLong());
        }
        return revision.getAsLong();
    }

    private void print(List<io.raftd.protocol.wire.KeyValue> page, long revision) {
        for (var item : page) {
            if (item.getLease() == 0) {
                globals()
                        .output()
                        .writeJson(json -> KeyValue.json(json, KeyValue.of(item, revision)));
                exported++;
            } else {
                expiring++;
            }
        }
        globals().output().flush();
    }
}
