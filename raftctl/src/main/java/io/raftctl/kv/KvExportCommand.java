package io.raftctl.kv;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.output.Json;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.Txns;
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
                .setKeys(KvRequests.prefix(prefix))
                .setHold(true)
                .setRevision(at == null ? 0 : KvCommand.revision("--at", at));
        try (ClusterClient client = globals().clients().create()) {
            KvRequests requests = new KvRequests(globals(), client);
            TxnResult.OpResult page = requests.range(range, false);
            range.setRevision(at == null ? page.getRevision() : at);
            print(page, range.getRevision());
            while (page.getMore()) {
                byte[] last = page.getItems(page.getItemsCount() - 1).getKey().toByteArray();
                page = nextPage(
                        requests,
                        range.setKeys(Txns.span(Txns.range(range.getKeys()).after(last))));
                print(page, range.getRevision());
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

    private static TxnResult.OpResult nextPage(KvRequests requests, Txn.Range.Builder range) {
        try {
            return requests.range(range, false);
        } catch (Failure e) {
            throw e.withMessage("the export is incomplete: cannot read the rest of revision "
                            + range.getRevision())
                    .withDetails(List.of(String.valueOf(e.getMessage())));
        }
    }

    private void print(TxnResult.OpResult page, long revision) {
        for (var item : page.getItemsList()) {
            if (item.getLease() == 0) {
                globals()
                        .output()
                        .write(Json.object(json -> KeyValue.json(json, KeyValue.of(item, revision)))
                                + "\n");
                exported++;
            } else {
                expiring++;
            }
        }
        globals().output().flush();
    }
}
