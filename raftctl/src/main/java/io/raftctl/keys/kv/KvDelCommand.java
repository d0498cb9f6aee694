package io.raftctl.keys.kv;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Effect;
import io.raftctl.cli.EmptyValues;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Option;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.TypedKey;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.wire.Delete;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Written;
import io.raftd.text.Step;

/**
 * Implements {@code raftctl kv del}, which deletes one key or all keys with a prefix. A missing key
 * is not an error.
 */
final class KvDelCommand extends Verb {
    private final Value<String> key = syntax.text("KEY", "the key").required();
    private final Flag prefix = syntax.flag("--prefix", "delete all keys that start with KEY");
    private final Option<Long> batch =
            syntax.number("--batch N", """
            with --prefix: delete in batches of at most N keys, for example %s
            """.formatted(PrefixDeletion.USUAL_BATCH));
    private final Flag force = syntax.flag("--force", """
            with --prefix: allow an empty prefix, or a prefix that matches the keys of locks in use
            """);
    private final Flag dryRun =
            SharedOptions.dryRun(syntax, "with --prefix: show the plan and change nothing");

    KvDelCommand() {
        super(Effect.CHANGES_KEYS, """
                Delete a key, or all keys with a prefix
                Prints the new revision of the store, or 'unchanged' if the key does not exist.
                With --prefix, the command asks for confirmation, and then deletes the keys in one
                atomic write. Other writes must wait for that write, which takes seconds for a
                million keys.
                With --batch, other writes wait only for one batch. The deletion is then not atomic,
                and keys that are written while it runs may not be deleted. If the deletion stops
                partway, you can run the command again.
                $ raftctl kv del greeting
                $ raftctl kv del --prefix user/
                $ raftctl kv del --prefix cache/ --batch %s
                """.formatted(PrefixDeletion.USUAL_BATCH));
    }

    @Override
    protected void run() {
        if (prefix.isSet()) {
            EmptyValues.checkPrefix(key.get(), force);
        }
        if (!prefix.isSet() && (force.isSet() || dryRun.isSet() || batch.get() != null)) {
            String option = force.isSet() ? "--force" : dryRun.isSet() ? "--dry-run" : "--batch";
            throw Failure.usage(option + " needs --prefix");
        }
        if (batch.get() != null && batch.get() < 1) {
            throw Failure.usage("--batch " + batch.get() + " would delete nothing")
                    .withNext("--batch " + PrefixDeletion.USUAL_BATCH);
        }
        try (ClusterClient client = batch.get() == null
                ? globals().clients().create()
                : globals().clients().forBulk()) {
            if (prefix.isSet()) {
                new PrefixDeletion(new KvRequests(globals(), client), key.get(), batch.get())
                        .run(force.isSet(), dryRun.isSet());
                return;
            }
            Request.Builder delete = Request.newBuilder()
                    .setDelete(Delete.newBuilder().setKey(KvCommand.key(key.get())));
            Written written =
                    KvCommand.written(globals(), client.call(delete.build(), ByteString.EMPTY));
            print(
                    written.getExisted() ? String.valueOf(written.getRevision()) : "unchanged",
                    json -> json.put("deleted", written.getExisted())
                            .put("revision", written.getRevision())
                            .change(false, written.getExisted()));
            if (!written.getExisted()) {
                suggestPrefix();
            }
        }
    }

    private void suggestPrefix() {
        String intended = TypedKey.equivalentPrefix(key.get());
        if (intended != null && !intended.isEmpty()) {
            globals()
                    .hint(Step.note("No key has exactly that name. To delete by prefix:")
                            .command("kv", "del", "--prefix", TypedKey.argument(intended)));
        }
    }
}
