package io.raftctl.keys.kv;

import com.google.protobuf.ByteString;

import io.raftctl.cli.ChangePlan;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Json;
import io.raftd.client.Outcome;
import io.raftd.protocol.wire.ChangePage;
import io.raftd.protocol.wire.Rejection;
import io.raftd.protocol.wire.Request;

import java.util.function.Consumer;

/**
 * Implements {@code raftctl kv compact}, which drops old revisions from the cluster's history of
 * key changes.
 */
final class KvCompactCommand extends Verb {
    private final Value<Long> revision =
            syntax.number("REVISION", "the oldest revision to keep").required();
    private final Flag dryRun = SharedOptions.dryRun(syntax);

    KvCompactCommand() {
        super(Effect.CHANGES_KEYS, """
                Drop the history before a revision
                Asks for confirmation. The keys stay as they are, but reads and watches can no
                longer start before REVISION. The cluster limits the size of the history
                automatically, so you do not need to compact it regularly.
                $ raftctl kv compact 1200
                """);
    }

    @Override
    protected void run() {
        KvCommand.revision("REVISION", revision.get());
        KvRequests requests = new KvRequests(globals(), client());
        // Ask for the changes of an arbitrary key, because every such response includes the
        // oldest and the newest revision of the history.
        ChangePage kept = requests.changes(KvCommand.key("\0"), 0, 0);
        if (revision.get() > kept.getRevision()) {
            throw KvFailures.future(revision.get(), kept.getRevision());
        }
        long oldest = Math.max(1, kept.getOldest());
        ChangePlan plan = ChangePlan.of(
                "Drop the history before revision " + revision.get() + "?",
                "the history begins at revision " + oldest,
                "the history begins at revision " + revision.get());
        if (revision.get() <= oldest) {
            print("unchanged", members(false, oldest));
        } else if (plan.confirmOrPrint(globals(), dryRun.isSet(), members(true, revision.get()))) {
            compact(requests);
        }
    }

    private void compact(KvRequests requests) {
        Request.Builder request = Request.newBuilder();
        request.getHistoryBuilder().getCompactBuilder().setRevision(revision.get());
        Outcome outcome = requests.client().call(request.build(), ByteString.EMPTY);
        Rejection rejection = outcome.response().getRejection();
        if (rejection.getCause() == Rejection.Cause.COMPACTED) {
            print("unchanged", members(false, rejection.getRevision()));
        } else {
            Failure.check(outcome);
            globals().invocation().changed();
            print(
                    "The history now begins at revision " + revision.get(),
                    members(true, revision.get()));
        }
    }

    private Consumer<Json> members(boolean changes, long oldest) {
        return json -> json.change(dryRun.isSet(), changes).put("oldestRevision", oldest);
    }
}
