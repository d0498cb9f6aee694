package io.raftctl.keys.kv;

import com.google.protobuf.ByteString;
import io.raftctl.cli.ChangePlan;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Job;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Json;
import io.raftctl.storage.files.InputFile;
import io.raftctl.storage.files.RewindableFile;
import io.raftctl.storage.keys.Store;
import io.raftctl.storage.keys.WideTxn;
import io.raftctl.storage.keys.WriteBatches;
import io.raftctl.storage.past.NewLeases;
import io.raftctl.storage.past.OldKey;
import io.raftctl.storage.past.SizeChange;
import io.raftctl.storage.past.StateSpace;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Txn;
import io.raftd.protocol.wire.TxnResult;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code raftctl kv import}. The command validates the whole input file and compares it
 * with the stored keys. It then writes the new and changed keys in batches.
 */
final class KvImportCommand extends Verb {

    private final Value<Path> path = syntax.path(
                    "FILE", "the file to import, or - for standard input (the default)")
            .orElse(Path.of("-"));
    private final Flag dryRun = SharedOptions.dryRun(syntax);

    KvImportCommand() {
        super(Effect.CHANGES_KEYS, """
                Import keys from a file of JSON lines
                Each line is an object with 'key' and 'value', or with 'keyBase64' and
                'valueBase64'. With 'expiresAt', the key expires at that time, and keys with the
                same 'lease' are attached to one new lease. Only the fields that 'raftctl kv export'
                writes are allowed. The whole file is checked before the first write. The command
                asks for confirmation before it replaces a value. It never deletes a key. If a key
                appears on several lines, the last line wins.
                A large file is imported in several writes. If the import stops partway, you can run
                the command again. The keys are buffered in TMPDIR (default /tmp).
                $ raftctl kv import config.jsonl
                $ gunzip <keys.jsonl.gz | raftctl kv import - --yes
                """);
    }

    @Override
    protected void run() throws IOException {
        if (InputFile.isStream(path.get())
                && (globals().console().isTerminal("STDIN")
                        || globals().invocation().isScriptOnStdin())) {
            throw Failure.usage("nothing to import: pass a file, or pipe the keys to this command")
                    .withNext(Step.run("kv", "import", "FILE"));
        }
        InputFile input =
                new InputFile(path.get(), globals().console().in(), globals().progress());
        try (ImportFile file = new ImportFile(
                        input,
                        RewindableFile.scratch(globals().console().environment()),
                        globals().machine().currentTimeMillis());
                ClusterClient client = globals().clients().forBulk()) {
            file.load();
            if (file.expired() > 0) {
                globals().say("Left out " + Phrases.count(file.expired(), "expired key"));
            } else if (file.keys() == 0) {
                // A killed export leaves the same input as one without keys, so this is no error.
                globals().warn(input.name() + " is empty, so there is nothing to import");
                if (InputFile.isStream(path.get())) {
                    globals().say("If you expected keys, check the command that feeds the pipe");
                }
            }
            Pass planned = new Pass(client);
            planned.run(file, "Comparing", batch -> planned.compare(batch, changes -> {}));
            file.checkSizes(client.maxRequest());
            ChangePlan plan = ChangePlan.of(
                    planned.replaced == 0
                            ? null
                            : "Replace " + Phrases.count(planned.replaced, "value") + "?",
                    Phrases.count(planned.keys, "key") + " in " + input.name()
                            + ", of which the cluster already has "
                            + (planned.keys - planned.created),
                    planned.summary());
            if (planned.created + planned.replaced == 0) {
                print("unchanged", planned::json);
            } else if (plan.confirmOrPrint(globals(), dryRun.isSet(), planned::json)) {
                Pass done = write(client, file, planned.created == planned.keys);
                print(
                        "Imported " + Phrases.count(done.keys, "key") + ": " + done.summary(),
                        done::json);
            } else {
                StateSpace.of(Store.of(client))
                        .report(globals(), planned.leastGrowth.bytes(), planned.mostGrowth.bytes());
            }
        }
    }

    /** {@code allNew} says that the plan found none of the keys, so none can be left out. */
    private Pass write(ClusterClient client, ImportFile file, boolean allNew) {
        Pass pass = new Pass(client);
        Consumer<List<OldKey>> write =
                allNew ? pass::create : batch -> pass.compare(batch, pass::write);
        return Job.inSteps(
                () -> pass.run(file, "Importing", write),
                () -> pass.changed
                        ? "the import stopped after " + pass.keys + " of "
                                + Phrases.count(file.keys(), "key")
                        : null);
    }

    /** One pass over the file, which counts how it differs from the stored keys. */
    private final class Pass {
        private final ClusterClient client;
        private final KvRequests requests;
        private final NewLeases leases;

        /** The size of the new keys, and that of all keys to write. The old values are not read. */
        private final SizeChange leastGrowth = new SizeChange();

        private final SizeChange mostGrowth = new SizeChange();

        private long keys;
        private long created;
        private long replaced;
        private @Nullable Long revision;
        private boolean changed;

        /** Whether the cluster had no key of the last batch, and so probably none of the next. */
        private boolean expectsNewKeys;

        Pass(ClusterClient client) {
            this.client = client;
            requests = new KvRequests(globals(), client);
            leases = new NewLeases(globals().machine(), client);
        }

        Pass run(ImportFile file, String activity, Consumer<List<OldKey>> action)
                throws IOException {
            Consumer<OldKey> meter = globals()
                    .progress()
                    .keys(activity, file.keys(), put -> put.value().size());
            // The comparison is larger than the write, so it decides what fits.
            var batches = new WriteBatches<OldKey>(client, Pass::comparison, batch -> {
                try {
                    action.accept(batch);
                } catch (Failure e) {
                    throw e.code() == ErrorCode.TOO_LARGE ? tooLarge(e, batch.getFirst()) : e;
                }
                batch.forEach(meter);
            });
            file.forEach(put -> batches.add(put, put.key(), put.value()));
            batches.flush();
            return this;
        }

        /** Compares a batch and passes on its changes. */
        void compare(List<OldKey> batch, Consumer<List<OldKey>> changes) {
            List<OldKey> differing = new ArrayList<>();
            int missing;
            if (expectsNewKeys && areAllMissing(batch)) {
                differing.addAll(batch);
                batch.forEach(leastGrowth::add);
                missing = batch.size();
            } else {
                missing = findDifferences(batch, differing);
            }
            expectsNewKeys = missing == batch.size();
            differing.forEach(mostGrowth::add);
            if (!differing.isEmpty()) {
                changes.accept(differing);
            }
            keys += batch.size();
            created += missing;
            replaced += differing.size() - missing;
        }

        /** Writes a whole batch. The results show which keys somebody else has created first. */
        void create(List<OldKey> batch) {
            long existing = WideTxn.results(write(batch), batch.size()).stream()
                    .mapToLong(TxnResult.OpResult::getCount)
                    .sum();
            keys += batch.size();
            created += batch.size() - existing;
            replaced += existing;
        }

        TxnResult write(List<OldKey> puts) {
            Outcome outcome = leases.write(
                    puts,
                    () -> Store.of(client)
                            .attempt(WideTxn.of(puts.stream()
                                    .map(put -> Txn.Op.newBuilder()
                                            .setPut(leases.put(put))
                                            .build())
                                    .toList())));
            TxnResult result = requests.written(outcome).getTxn();
            globals().invocation().changed();
            revision = result.getRevision();
            changed = true;
            return result;
        }

        /** Asks only whether the keys exist, which is far cheaper than sending their values. */
        private boolean areAllMissing(List<OldKey> batch) {
            TxnResult found = requests.read(WideTxn.ofConditions(batch.stream()
                    .map(put -> KvRequests.comparedWithZero(
                            put.key(), Txn.Compare.Target.VERSION, Txn.Compare.Relation.EQUAL))
                    .toList()));
            revision = found.getRevision();
            return found.getResultsList().stream()
                    .noneMatch(group -> group.getTxn().hasFailedCompare());
        }

        /** Collects the keys that differ, and returns how many of them do not exist. */
        private int findDifferences(List<OldKey> batch, List<OldKey> differing) {
            TxnResult found = requests.read(
                    WideTxn.of(batch.stream().map(Pass::comparison).toList()));
            revision = found.getRevision();
            List<TxnResult.OpResult> results = WideTxn.results(found, batch.size());
            int missing = 0;
            for (int i = 0; i < batch.size(); i++) {
                TxnResult check = results.get(i).getTxn();
                if (check.hasFailedCompare()) {
                    differing.add(batch.get(i));
                    if (check.getFailedCompare() == 0) {
                        missing++;
                        leastGrowth.add(batch.get(i));
                    }
                }
            }
            return missing;
        }

        /** The user sees this only once {@link WriteBatches} has cut a batch down to one key. */
        private static Failure tooLarge(Failure cause, OldKey put) {
            return cause.withMessage("'" + put.key().toStringUtf8() + "': " + cause.getMessage())
                    .withNext("remove that key from the file, or raise raftd's --max-request");
        }

        /** Returns a read that reports whether a key exists, and whether it is equal. */
        private static Txn.Op comparison(OldKey put) {
            ByteString key = put.key();
            Txn.Builder check = Txn.newBuilder()
                    .addCompares(KvRequests.comparedWithZero(
                            key, Txn.Compare.Target.VERSION, Txn.Compare.Relation.GREATER))
                    .addCompares(KvRequests.comparedWithZero(
                            key,
                            Txn.Compare.Target.LEASE,
                            put.expires()
                                    ? Txn.Compare.Relation.NOT_EQUAL
                                    : Txn.Compare.Relation.EQUAL))
                    .addCompares(KvRequests.hasValue(key, put.value()));
            return Txn.Op.newBuilder().setTxn(check).build();
        }

        String summary() {
            return created + " created, " + replaced + " replaced, " + (keys - created - replaced)
                    + " unchanged";
        }

        void json(Json json) {
            json.change(dryRun.isSet(), created + replaced > 0)
                    .put("keys", keys)
                    .put("created", created)
                    .put("replaced", replaced)
                    .put("revision", revision);
        }
    }
}
