package io.raftctl.backup.snapshot;

import io.raftctl.backup.snapshot.RestorePass.Change;
import io.raftctl.cli.ChangePlan;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Job;
import io.raftctl.cli.output.Json;
import io.raftctl.storage.keys.Store;
import io.raftctl.storage.keys.WriteBatches;
import io.raftctl.storage.past.RestoreSource;
import io.raftctl.storage.past.StateSpace;
import io.raftd.client.ClusterClient;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Restoring;
import io.raftd.protocol.wire.Txn;
import io.raftd.text.Phrases;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Makes the keys with a prefix equal to those in a snapshot file, with ordinary writes. The file
 * and the cluster are both read in key order and compared, once for the plan and once for the
 * writes.
 */
final class PrefixRestore {
    private final Globals globals;
    private final ClusterClient client;
    private final RestoreSource source;
    private final String prefix;
    private final RestoredAccounts accounts;
    private final RestoreWrites writes;
    private long plannedWrites;

    PrefixRestore(Globals globals, ClusterClient client, RestoreSource source, String prefix) {
        this.globals = globals;
        this.client = client;
        this.source = source;
        this.prefix = prefix;
        accounts = RestoredAccounts.leftOut(source.contents(), client);
        writes = new RestoreWrites(globals, client, PrefixRestore::condition);
    }

    /** Only a permanent key may replace one that has begun to expire since it was read. */
    private static Txn.Compare.@Nullable Builder condition(Change change) {
        return change.old() != null && !change.old().expires()
                ? null
                : Txn.Compare.newBuilder()
                        .setTarget(Txn.Compare.Target.LEASE)
                        .setRelation(Txn.Compare.Relation.EQUAL);
    }

    void run(RestoreGuard guard, boolean dryRun) {
        // The batches go by the size limit, which a node announces when the client connects.
        Store.of(client)
                .read(Txn.Range.newBuilder()
                        .setKeys(Txns.span(range()))
                        .setLimit(1)
                        .setDetail(Txn.Range.Detail.KEYS));
        RestorePass plan = new RestorePass(globals, source);
        WriteBatches<Change> planned = writes.batches(_ -> plannedWrites++);
        compare(plan, planned);
        planned.flush();
        if (plan.changes() == 0) {
            leftOut(plan).forEach(globals::warn);
            globals.output().print("unchanged", json -> json(json, plan, dryRun));
            return;
        }
        guard.check(client, plan.lost() > 0 && guard.protectsKeys(client), plan.lost(), accounts);
        StateSpace space = StateSpace.of(Store.of(client));
        space.check(plan.growth());
        ChangePlan change = new ChangePlan(
                "Restore the keys" + scope() + "?"
                        + " Changes to these keys since the backup will be lost.",
                consequences(plan));
        if (!change.confirmOrPrint(globals, dryRun, json -> json(json, plan, true))) {
            space.report(globals, plan.growth());
            return;
        }
        RestorePass done = restore(plan.changes());
        leftOut(done).forEach(globals::warn);
        globals.output()
                .print(
                        "Restored " + Phrases.count(done.restored(), "key") + scope() + " in "
                                + Phrases.count(writes.writes(), "write") + ": " + done.summary(),
                        json -> json(json, done, false));
    }

    private void compare(RestorePass pass, WriteBatches<Change> to) {
        pass.run(
                Store.of(client),
                range(),
                Txn.Range.Detail.FULL,
                change -> to.add(change, change.key(), change.value()));
    }

    private KeyRange range() {
        return KeyRange.prefix(prefix.getBytes(StandardCharsets.UTF_8));
    }

    private String scope() {
        return " with the prefix '" + prefix + "'";
    }

    private List<String> consequences(RestorePass plan) {
        List<String> lines = new ArrayList<>();
        lines.add("Now    " + Phrases.count(plan.keysBefore(), "key") + scope());
        lines.add("After  " + Phrases.count(plan.keysAfter(), "key") + scope() + ", as of "
                + Moment.clock(source.contents().timeMs()) + "; all other keys are unchanged");
        lines.add(plan.summary()
                + (plannedWrites <= 1
                        ? ", in one atomic write"
                        : ", in " + plannedWrites + " writes; not atomic"));
        lines.addAll(leftOut(plan));
        UUID cluster = client.cluster();
        String origin = source.contents().clusterId();
        if (cluster != null && !cluster.toString().equals(origin)) {
            lines.add(
                    source.input().name() + " is from another cluster: " + origin.substring(0, 8));
        }
        return lines;
    }

    private List<String> leftOut(RestorePass pass) {
        List<String> lines = new ArrayList<>(pass.leftOut());
        if (accounts.unprotected()) {
            lines.addAll(accounts.lines());
        }
        return lines;
    }

    private RestorePass restore(long total) {
        return Job.inSteps(
                () -> write(total),
                () -> writes.writes() == 0
                        ? null
                        : "the restore stopped after " + writes.changes() + " of "
                                + Phrases.count(total, "change"));
    }

    private RestorePass write(long total) {
        RestorePass pass = new RestorePass(globals, source);
        WriteBatches<Change> batches = writes.batches(batch -> {
            writes.send(request(), batch, pass);
            long done = writes.changes();
            globals.progress().show(done, total, "Restoring key " + done + " of " + total);
        });
        compare(pass, batches);
        if (plannedWrites <= 1) {
            batches.flushAtomicallyIfAlone();
        } else {
            batches.flush();
        }
        return pass;
    }

    /** The first write has the leader record the restore as an event. */
    private Request.Builder request() {
        return writes.writes() > 0
                ? Request.newBuilder()
                : Request.newBuilder()
                        .setRestoring(Restoring.newBuilder()
                                .setIndex(source.contents().index())
                                .setKeys(source.keys()));
    }

    private void json(Json json, RestorePass pass, boolean dryRun) {
        json.put("file", source.input().path().toString())
                .put("prefix", prefix)
                .change(dryRun, pass.changes() > 0)
                .put("sourceClusterId", source.contents().clusterId())
                .put("index", source.contents().index())
                .time("createdAt", source.contents().timeMs())
                .put("keys", source.keys())
                .put("keysBefore", pass.keysBefore());
        pass.countsJson(json);
        json.put("atomic", (dryRun ? plannedWrites : writes.writes()) <= 1)
                .put("revision", writes.revision());
        pass.leftOutJson(json);
        accounts.json(json);
    }
}
