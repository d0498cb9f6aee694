package io.raftctl.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.KeyCursor;
import io.raftd.client.ClusterClient;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import io.raftd.text.Phrases;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code raftctl kv export}, which prints keys and their values as JSON lines. All keys
 * are read at the same revision.
 */
final class KvExportCommand extends Verb implements Callable<Integer> {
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
                        + " 'raftctl kv import' reads this format.");
        syntax.optionalParameter("PREFIX")
                .about("export only keys that start with this text (default: all keys)")
                .takes(String.class, value -> prefix = value);
        syntax.option("--at")
                .label("REVISION")
                .about("export the keys as they were at this revision")
                .takes(Long.class, value -> at = value);
        syntax.examples(
                "raftctl kv export config/ >config.jsonl",
                "raftctl kv export config/ --at 1200 | raftctl kv import - --yes");
    }

    @Override
    public Integer call() {
        KvCommand.checkStreamFormat(globals(), "kv export");
        globals().output().indivisible();
        Txn.Range.Builder range = Txn.Range.newBuilder()
                .setHold(true)
                .setRevision(at == null ? 0 : KvCommand.revision("--at", at));
        try (ClusterClient client = globals().clients().create()) {
            KvRequests requests = new KvRequests(globals(), client);
            var keys = KeyCursor.over(
                    KeyRange.prefix(prefix.getBytes(UTF_8)),
                    span -> page(requests, range.setKeys(span)));
            while (keys.hasNextPage()) {
                print(keys.nextPage(), range.getRevision());
            }
        }
        if (exported + expiring == 0) {
            KvCommand.explainNoMatch(globals(), prefix);
        }
        if (!globals().format().isJson()) {
            globals()
                    .say("Exported " + Phrases.count(exported, "key")
                            + (prefix.isEmpty() ? "" : " with the prefix '" + prefix + "'")
                            + " at revision " + range.getRevision()
                            + (expiring == 0
                                    ? ""
                                    : "; left out " + Phrases.count(expiring, "expiring key")));
        }
        return 0;
    }

    /** Reads a page. The first page fixes the revision for the others. */
    private TxnResult.OpResult page(KvRequests requests, Txn.Range.Builder range) {
        if (exported + expiring == 0) {
            TxnResult.OpResult first = requests.range(range, false);
            range.setRevision(at == null ? first.getRevision() : at);
            return first;
        }
        try {
            return requests.range(range, false);
        } catch (Failure e) {
            throw e.withMessage("the export is incomplete: cannot read the rest of revision "
                            + range.getRevision())
                    .withDetails(List.of(String.valueOf(e.getMessage())));
        }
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
