package io.raftctl.offline;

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
final class CommandSummary implements Command.Handler<String> {
    /** Names only a transaction's first operation. Scripts know this text as "summary". */
    static final CommandSummary BRIEF = new CommandSummary(false);

    /** Names the first keys of a transaction, however deeply they are nested. */
    static final CommandSummary WITH_KEYS = new CommandSummary(true);

    private static final int NAMED = 5;

    private final boolean withKeys;

    private CommandSummary(boolean withKeys) {
        this.withKeys = withKeys;
    }

    @Override
    public String put(Put c) {
        return "put " + text(c.key()) + bytes(c.value());
    }

    @Override
    public String delete(Delete c) {
        return "del " + text(c.key());
    }

    @Override
    public String compareAndSet(CompareAndSet c) {
        Expect expect = c.expect();
        String expected;
        if (expect instanceof Expect.Value e) {
            expected = "a value" + bytes(e.value());
        } else if (expect instanceof Expect.Revision e) {
            expected = "revision " + e.revision();
        } else {
            expected = "absent";
        }
        return "cas " + text(c.key()) + bytes(c.value()) + ", expecting " + expected;
    }

    @Override
    public String increment(Increment c) {
        return "incr " + text(c.key()) + " by " + c.by();
    }

    @Override
    public String transaction(Transaction t) {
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
                : operation(ops.get(0))
                        + (ops.size() == 1 ? "" : " and " + (ops.size() - 1) + " more");
    }

    /** A nested transaction without conditions only groups its operations. */
    private static Stream<TransactionOp> ungrouped(TransactionOp op) {
        return op instanceof Transaction group && group.comparisons().isEmpty()
                ? group.then().stream()
                : Stream.of(op);
    }

    private String operation(TransactionOp op) {
        if (op instanceof TransactionOp.Put put) {
            return "put " + text(put.key()) + (put.value() == null ? "" : bytes(put.value()))
                    + expiry(put);
        }
        if (op instanceof TransactionOp.Delete delete) {
            return "del " + range(delete.keys());
        }
        return op instanceof TransactionOp.Range read
                ? "get " + range(read.keys())
                : "a nested txn";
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

    @Override
    public String fenced(MvccCommand.Fenced f) {
        return f.command().accept(this) + ", with lock token " + f.token();
    }

    @Override
    public String confined(MvccCommand.Confined c) {
        return c.command().accept(this)
                + (c.user().isEmpty() ? ", for the prefix " + text(c.prefix()) : "");
    }

    @Override
    public String advance(MvccCommand.Advance a) {
        return "raise the revision to " + a.revision();
    }

    /** Leaves out the hash of a password, and the key that signs tokens. */
    @Override
    public String changeAccounts(AccountChange c) {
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

    @Override
    public String grant(MvccCommand.Grant g) {
        return "grant a lease for " + Phrases.duration(g.ttlMs());
    }

    @Override
    public String renew(MvccCommand.Renew r) {
        return "renew " + Phrases.count(r.ids().size(), "lease");
    }

    @Override
    public String revoke(MvccCommand.Revoke r) {
        return "revoke lease " + Long.toHexString(r.id())
                + (r.isIfEmpty() ? " if it has no keys" : "");
    }

    @Override
    public String expire() {
        return "expire overdue leases";
    }

    @Override
    public String compact(MvccCommand.Compact c) {
        return "drop the history before revision " + c.revision();
    }

    @Override
    public String limitHistory(MvccCommand.LimitHistory l) {
        return "limit the history to " + Phrases.size(l.bytes());
    }

    @Override
    public String trimHistory(MvccCommand.TrimHistory t) {
        return "trim the history to revision " + t.revision();
    }

    @Override
    public String begin(RestoreStep.Begin b) {
        return (b.isImport() ? "import of revision " + b.revision() : "restore") + " begins: "
                + Phrases.count(b.items(), "key") + ", " + b.bytes() + " B, id " + b.id();
    }

    @Override
    public String batch(RestoreStep.Batch b) {
        return (b.isImport() ? "import" : "restore") + ", batch " + b.number() + ": "
                + (b.leases().isEmpty() ? "" : Phrases.count(b.leases().size(), "lease") + ", ")
                + Phrases.count(b.pairs().size(), "key")
                + (b.pairs().isEmpty() ? "" : ", from " + text(b.pairs().get(0).key()));
    }

    @Override
    public String commit(RestoreStep.Commit c) {
        return "restore is committed, id " + c.id();
    }

    @Override
    public String abort(RestoreStep.Abort a) {
        return "restore is aborted, id " + a.id();
    }

    private static String text(byte[] key) {
        return new String(key, StandardCharsets.UTF_8);
    }

    private static String bytes(byte[] value) {
        return " (" + value.length + " B)";
    }
}
