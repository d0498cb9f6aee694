package io.raftctl.kv;

import com.google.protobuf.ByteString;

import io.raftctl.cli.ChangePlan;
import io.raftctl.cli.Failure;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.output.Json;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.wire.ChangePage;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;

import java.util.concurrent.Callable;
import java.util.function.Consumer;

/**
 * Implements {@code raftctl kv compact}, which drops old revisions from the cluster's history of
 * key changes.
 */
final class KvCompactCommand extends Verb implements Callable<Integer> {
    private long revision;
    private boolean dryRun;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Drop the history before a revision",
                "Asks for confirmation. The keys stay as they are, but reads and"
                        + " watches can no longer start before REVISION. The history also limits"
                        + " its own size, so you need not compact it regularly.");
        syntax.parameter("REVISION")
                .about("the oldest revision to keep")
                .takes(Long.class, value -> revision = value);
        SharedOptions.dryRun(syntax).flag(on -> dryRun = on);
        globals().fence().describe(syntax);
        syntax.examples("raftctl kv compact 1200");
    }

    @Override
    public Integer call() {
        KvCommand.revision("REVISION", revision);
        try (ClusterClient client = globals().clients().create()) {
            KvRequests requests = new KvRequests(globals(), client);
            // Ask for the changes of an arbitrary key, because every such response includes the
            // oldest and the newest revision of the history.
            ChangePage kept = requests.changes(KvCommand.key("\0"), 0, 0);
            if (revision > kept.getRevision()) {
                throw KvFailures.future(revision, kept.getRevision());
            }
            long oldest = Math.max(1, kept.getOldest());
            ChangePlan plan = ChangePlan.of(
                    "Drop the history before revision " + revision + "?",
                    "the history begins at revision " + oldest,
                    "it begins at revision " + revision);
            if (revision <= oldest) {
                globals().output().print("unchanged", members(false, oldest));
            } else if (plan.confirmOrPrint(globals(), dryRun, members(true, revision))) {
                compact(requests);
            }
            return 0;
        }
    }

    private void compact(KvRequests requests) {
        Request.Builder request = Request.newBuilder();
        request.getHistoryBuilder().getCompactBuilder().setRevision(revision);
        Outcome outcome = requests.client().call(request.build(), ByteString.EMPTY);
        Rejection rejection = outcome.response().getRejection();
        if (rejection.getCause() == Rejection.Cause.COMPACTED) {
            globals().output().print("unchanged", members(false, rejection.getRevision()));
        } else {
            Failure.check(outcome);
            globals().invocation().changed();
            globals()
                    .output()
                    .print("The history begins at revision " + revision, members(true, revision));
        }
    }

    private Consumer<Json> members(boolean changes, long oldest) {
        return json -> json.change(dryRun, changes).put("oldestRevision", oldest);
    }
}
