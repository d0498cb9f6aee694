package io.raftctl.storage.entries;

import io.raftd.keys.KeyRange;
import io.raftd.kv.command.AccountChange;
import io.raftd.kv.command.Command;
import io.raftd.kv.command.Command.CompareAndSet;
import io.raftd.kv.command.Command.Delete;
import io.raftd.kv.command.Command.Expect;
import io.raftd.kv.command.Command.Increment;
import io.raftd.kv.command.Command.Put;
import io.raftd.kv.command.MvccCommand;
import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.Transaction;
import io.raftd.kv.command.TransactionOp;
import io.raftd.text.Phrases;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Summarizes a key-value command in one line, with its key and the sizes of its values. */
final class CommandSummary {
    /** Names only a transaction's first operation. Scripts know this text as "summary". */
    static final CommandSummary BRIEF = new CommandSummary(false);

    /** Names the first keys of a transaction, however deeply they are nested. */
    static final CommandSummary WITH_KEYS = new CommandSummary(true);

    private static final int NAMED = 5;

    private final boolean withKeys;

    private CommandSummary(boolean withKeys) {
        this.withKeys = withKeys;
    }

    String of(Command command) {
        return switch (command) {
            case Put(byte[] key, byte[] value) -> "put " + text(key) + bytes(value);
            case Delete(byte[] key) -> "del " + text(key);
            case CompareAndSet(byte[] key, Expect expect, byte[] value) ->
                "cas " + text(key) + bytes(value) + ", expecting " + expected(expect);
            case Increment(byte[] key, long by) -> "incr " + text(key) + " by " + by;
            case Transaction t -> transaction(t);
            case MvccCommand.Fenced f -> of(f.command()) + ", with lock token " + f.token();
            case MvccCommand.Confined c ->
                of(c.command())
                        + (c.user().isEmpty() ? ", for the prefix " + text(c.prefix()) : "");
            case MvccCommand.Grant g -> "grant a lease for " + Phrases.duration(g.ttlMs());
            case MvccCommand.Renew(var ids) -> "renew " + Phrases.count(ids.size(), "lease");
            case MvccCommand.Revoke r ->
                "revoke lease " + Long.toHexString(r.id())
                        + (r.isIfEmpty() ? " if it has no keys" : "");
            case MvccCommand.Expire() -> "expire overdue leases";
            case MvccCommand.Advance(long revision) -> "raise the revision to " + revision;
            case MvccCommand.Compact(long revision) ->
                "drop the history before revision " + revision;
            case MvccCommand.LimitHistory(long bytes) ->
                "limit the history to " + Phrases.size(bytes);
            case MvccCommand.TrimHistory(long revision) ->
                "trim the history to revision " + revision;
            case AccountChange c -> changeAccounts(c);
            case RestoreStep.Begin b -> begin(b);
            case RestoreStep.Batch b -> batch(b);
            case RestoreStep.Commit c -> "restore is committed, id " + c.id();
            case RestoreStep.Abort a -> "restore is aborted, id " + a.id();
        };
    }

    private static String expected(Expect expect) {
        return switch (expect) {
            case Expect.Value(byte[] value) -> "a value" + bytes(value);
            case Expect.Revision(long revision) -> "revision " + revision;
            case Expect.Absent() -> "absent";
        };
    }

    private String transaction(Transaction t) {
        if (withKeys) {
            return "txn: " + withKeys(t);
        }
        return "txn"
                + (t.comparisons().isEmpty()
                        ? ""
                        : " with " + Phrases.count(t.comparisons().size(), "condition"))
                + ": " + branch(t.then())
                + (t.otherwise().isEmpty() ? "" : "; else " + branch(t.otherwise()));
    }

    /** The keys come before the conditions, because a terminal may cut the end. */
    private String withKeys(Transaction t) {
        return withKeys(t.then())
                + (t.comparisons().isEmpty()
                        ? ""
                        : " on " + Phrases.count(t.comparisons().size(), "condition"))
                + (t.otherwise().isEmpty() ? "" : "; else " + withKeys(t.otherwise()));
    }

    private String withKeys(List<TransactionOp> branch) {
        List<TransactionOp> ops =
                branch.stream().flatMap(CommandSummary::leaves).toList();
        return ops.isEmpty()
                ? "nothing"
                : ops.stream().limit(NAMED).map(this::operation).collect(Collectors.joining(", "))
                        + (ops.size() > NAMED ? " and " + (ops.size() - NAMED) + " more" : "")
                        + (branch.stream().anyMatch(CommandSummary::isConditional)
                                ? " (conditional)"
                                : "");
    }

    private static Stream<TransactionOp> leaves(TransactionOp op) {
        return op instanceof Transaction t
                ? Stream.concat(
                                t.then().stream(),
                                t.comparisons().isEmpty() ? Stream.empty() : t.otherwise().stream())
                        .flatMap(CommandSummary::leaves)
                : Stream.of(op);
    }

    private static boolean isConditional(TransactionOp op) {
        return op instanceof Transaction t
                && (!t.comparisons().isEmpty()
                        || t.then().stream().anyMatch(CommandSummary::isConditional));
    }

    private String branch(List<TransactionOp> branch) {
        List<TransactionOp> ops =
                branch.stream().flatMap(CommandSummary::ungrouped).toList();
        return ops.isEmpty()
                ? "nothing"
                : operation(ops.getFirst())
                        + (ops.size() == 1 ? "" : " and " + (ops.size() - 1) + " more");
    }

    /** A nested transaction without conditions only groups its operations. */
    private static Stream<TransactionOp> ungrouped(TransactionOp op) {
        return op instanceof Transaction group && group.comparisons().isEmpty()
                ? group.then().stream()
                : Stream.of(op);
    }

    private String operation(TransactionOp op) {
        return switch (op) {
            case TransactionOp.Put put ->
                "put " + text(put.key()) + (put.value() == null ? "" : bytes(put.value()))
                        + expiry(put);
            case TransactionOp.Delete delete -> "del " + range(delete.keys());
            case TransactionOp.Range read -> "get " + range(read.keys());
            case Transaction _ -> "a nested txn";
        };
    }

    static String expiry(TransactionOp.Put put) {
        return switch (put.expiry()) {
            case TTL -> " for " + Phrases.duration(put.operand());
            case LEASE -> " with lease " + Long.toHexString(put.operand());
            case NEVER, KEEP -> "";
        };
    }

    private static String range(KeyRange keys) {
        return text(keys.key()) + (keys.isSingle() ? "" : "...");
    }

    /** Leaves out the hash of a password, and the key that signs tokens. */
    private static String changeAccounts(AccountChange c) {
        String keys = range(c.permission().keys());
        return switch (c.action()) {
            case ENABLE -> "auth enable";
            case DISABLE -> "auth disable";
            case ADD_USER -> "user add " + c.user();
            case DELETE_USER -> "user delete " + c.user();
            case SET_PASSWORD -> "user passwd " + c.user();
            case GRANT_ROLE -> "user grant-role " + c.user() + " " + c.role();
            case REVOKE_ROLE -> "user revoke-role " + c.user() + " " + c.role();
            case ADD_ROLE -> "role add " + c.role();
            case DELETE_ROLE -> "role delete " + c.role();
            case GRANT_PERMISSION ->
                "role grant-permission " + c.role() + " "
                        + c.permission().type().name().toLowerCase(Locale.ROOT) + " " + keys;
            case REVOKE_PERMISSION -> "role revoke-permission " + c.role() + " " + keys;
        };
    }

    private static String begin(RestoreStep.Begin b) {
        return (b.isImport() ? "import of revision " + b.revision() : "restore") + " begins: "
                + Phrases.count(b.items(), "key") + ", " + b.bytes() + " B, id " + b.id();
    }

    private static String batch(RestoreStep.Batch b) {
        return (b.isImport() ? "import" : "restore") + ", batch " + b.number() + ": "
                + (b.leases().isEmpty() ? "" : Phrases.count(b.leases().size(), "lease") + ", ")
                + Phrases.count(b.pairs().size(), "key")
                + (b.pairs().isEmpty()
                        ? ""
                        : ", from " + text(b.pairs().getFirst().key()));
    }

    private static String text(byte[] key) {
        return new String(key, StandardCharsets.UTF_8);
    }

    private static String bytes(byte[] value) {
        return " (" + value.length + " B)";
    }
}
