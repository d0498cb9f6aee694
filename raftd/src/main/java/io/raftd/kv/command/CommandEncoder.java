package io.raftd.kv.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.keys.KeyRange;
import io.raftd.kv.command.Command.CompareAndSet;
import io.raftd.kv.command.Command.Expect;
import io.raftd.kv.command.Command.Increment;
import io.raftd.kv.command.MvccCommand.Advance;
import io.raftd.kv.command.MvccCommand.Compact;
import io.raftd.kv.command.MvccCommand.Confined;
import io.raftd.kv.command.MvccCommand.Expire;
import io.raftd.kv.command.MvccCommand.Fenced;
import io.raftd.kv.command.MvccCommand.Grant;
import io.raftd.kv.command.MvccCommand.LimitHistory;
import io.raftd.kv.command.MvccCommand.Renew;
import io.raftd.kv.command.MvccCommand.Revoke;
import io.raftd.kv.command.MvccCommand.TrimHistory;
import io.raftd.kv.command.RestoreStep.Abort;
import io.raftd.kv.command.RestoreStep.Batch;
import io.raftd.kv.command.RestoreStep.Begin;
import io.raftd.kv.command.RestoreStep.Commit;
import io.raftd.kv.command.TransactionOp.Delete;
import io.raftd.kv.command.TransactionOp.Put;
import io.raftd.kv.command.TransactionOp.Range;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/** Writes one proposal in the format that {@link CommandCodec} and {@link MvccFormat} describe. */
final class CommandEncoder {
    private static final int USUAL_BYTES = 256;
    private static final ByteBuffer NOT_BEGUN = ByteBuffer.allocate(0);

    private final SessionStamp stamp;
    private final byte[] caller;
    private final long checkedAt;
    private ByteBuffer out = NOT_BEGUN;

    CommandEncoder(Proposal proposal) {
        stamp = proposal.stamp();
        caller = proposal.caller();
        checkedAt = proposal.checkedAt();
    }

    byte[] toArray() {
        return out.hasRemaining() ? Arrays.copyOf(out.array(), out.position()) : out.array();
    }

    CommandEncoder write(Command command) {
        return switch (command) {
            case Command.Put(byte[] key, byte[] value) -> {
                int size = CommandCodec.FIXED + key.length + Integer.BYTES + value.length;
                yield head(CommandCodec.PUT, size).key(key).bytes(value);
            }
            case Transaction t -> mvcc(MvccFormat.TRANSACTION).branches(t);
            case Command.Delete(byte[] key) -> head(CommandCodec.DELETE).key(key);
            case CompareAndSet(byte[] key, Expect expect, byte[] value) ->
                head(CommandCodec.COMPARE_AND_SET).key(key).expectation(expect).bytes(value);
            case Increment(byte[] key, long by) ->
                head(CommandCodec.INCREMENT).key(key).number(by);
            case Fenced f ->
                mvcc(MvccFormat.FENCED).bytes(f.key()).number(f.token()).inner(f.command());
            case Confined c -> confined(c);
            case Grant g -> grant(g);
            case Renew(var ids) -> mvcc(MvccFormat.RENEW).list(ids, this::number);
            case Revoke(long id, byte[] prefix) ->
                mvcc(MvccFormat.REVOKE).number(id).bytes(prefix);
            case Expire() -> mvcc(MvccFormat.EXPIRE);
            case Advance(long revision) -> mvcc(MvccFormat.ADVANCE).number(revision);
            case Compact(long revision) -> mvcc(MvccFormat.COMPACT).number(revision);
            case LimitHistory(long bytes) -> mvcc(MvccFormat.LIMIT_HISTORY).number(bytes);
            case TrimHistory(long revision) -> mvcc(MvccFormat.TRIM_HISTORY).number(revision);
            case AccountChange c -> changeAccounts(c);
            case Begin b -> begin(b);
            case Batch b -> batch(b);
            case Commit c -> commit(c);
            case Abort(UUID id) -> head(CommandCodec.ABORT).id(id);
        };
    }

    private CommandEncoder expectation(Expect expect) {
        return switch (expect) {
            case Expect.Value(byte[] value) -> code(CommandCodec.VALUE).bytes(value);
            case Expect.Revision(long revision) -> code(CommandCodec.REVISION).number(revision);
            case Expect.Absent() -> code(CommandCodec.ABSENT);
        };
    }

    private CommandEncoder begin(Begin b) {
        head(b.isImport() ? CommandCodec.BEGIN_IMPORT : CommandCodec.BEGIN)
                .id(b.id())
                .number(b.items())
                .number(b.bytes())
                .number(b.digest());
        return b.isImport() ? number(b.revision()) : this;
    }

    private CommandEncoder batch(Batch b) {
        head(b.isImport() ? CommandCodec.IMPORT_BATCH : CommandCodec.BATCH)
                .id(b.id())
                .number(b.number())
                .list(b.pairs(), this::pair);
        return b.isImport()
                ? list(b.leases(), lease -> number(lease.id()).number(lease.ttlMs()))
                : this;
    }

    private void pair(RestoreStep.Pair pair) {
        key(pair.key()).bytes(pair.value());
        RestoreStep.Origin origin = pair.origin();
        if (origin != null) {
            number(origin.createRevision())
                    .number(origin.modRevision())
                    .number(origin.version())
                    .number(origin.lease());
        }
    }

    private CommandEncoder commit(Commit c) {
        return c.accounts() == null
                ? head(CommandCodec.COMMIT).id(c.id())
                : head(CommandCodec.COMMIT_ACCOUNTS)
                        .id(c.id())
                        .bytes(c.accounts().encoded());
    }

    private CommandEncoder changeAccounts(AccountChange c) {
        return mvcc(MvccFormat.ACCOUNT_CHANGE)
                .constant(c.action())
                .bytes(c.user().getBytes(UTF_8))
                .bytes(c.role().getBytes(UTF_8))
                .constant(c.permission().type())
                .range(c.permission().keys())
                .bytes(c.secret());
    }

    private CommandEncoder branches(Transaction t) {
        return list(t.comparisons(), this::comparison)
                .list(t.then(), this::operation)
                .list(t.otherwise(), this::operation);
    }

    private CommandEncoder confined(Confined c) {
        boolean byUser = !c.user().isEmpty();
        return mvcc(byUser ? MvccFormat.CONFINED_USER : MvccFormat.CONFINED)
                .bytes(byUser ? c.user().getBytes(UTF_8) : c.prefix())
                .list(c.leases(), this::number)
                .inner(c.command());
    }

    private CommandEncoder grant(Grant g) {
        return g.owner().length == 0
                ? mvcc(MvccFormat.GRANT).number(g.id()).number(g.ttlMs())
                : mvcc(MvccFormat.OWNED_GRANT).number(g.id()).number(g.ttlMs()).bytes(g.owner());
    }

    private CommandEncoder mvcc(byte kind) {
        return head(CommandCodec.MVCC).code(kind);
    }

    private CommandEncoder head(byte kind) {
        return head(kind, USUAL_BYTES);
    }

    /** Begins the proposal. If {@code size} is exact, the result needs no copy. */
    private CommandEncoder head(byte kind, int size) {
        boolean checked = checkedAt > 0;
        boolean named = checked || caller.length > 0;
        byte unchecked = named ? CommandCodec.VERSION_WITH_CALLER : CommandCodec.VERSION;
        out = ByteBuffer.allocate(
                size + (named ? 1 + caller.length : 0) + (checked ? Long.BYTES : 0));
        code(checked ? CommandCodec.VERSION_CHECKED : unchecked)
                .code(kind)
                .id(stamp.session())
                .number(stamp.sequence())
                .number(stamp.firstIncomplete())
                .number(stamp.clusterTimeMs());
        if (named) {
            code(caller.length).space(caller.length).put(caller);
        }
        return checked ? number(checkedAt) : this;
    }

    private CommandEncoder inner(Command command) {
        return bytes(CommandCodec.encode(new Proposal(SessionStamp.NONE, command)));
    }

    private CommandEncoder id(UUID id) {
        return number(id.getMostSignificantBits()).number(id.getLeastSignificantBits());
    }

    private CommandEncoder key(byte[] key) {
        space(Short.BYTES + key.length).putShort((short) key.length).put(key);
        return this;
    }

    private void comparison(Comparison c) {
        range(c.keys())
                .constant(c.target())
                .constant(c.relation())
                .number(c.number())
                .bytes(c.value());
    }

    private void operation(TransactionOp op) {
        switch (op) {
            case Range r ->
                code(MvccFormat.RANGE)
                        .range(r.keys())
                        .number(r.revision())
                        .number(r.limit())
                        .constant(r.detail())
                        .flag(r.count());
            case Put p -> {
                code(MvccFormat.PUT).bytes(p.key()).flag(p.value() != null);
                if (p.value() != null) {
                    bytes(p.value());
                }
                constant(p.expiry()).number(p.operand()).flag(p.previous());
            }
            case Delete d -> code(MvccFormat.DELETE).range(d.keys()).flag(d.previous());
            case Transaction nested -> code(MvccFormat.TRANSACTION).branches(nested);
        }
    }

    private <T> CommandEncoder list(List<T> list, Consumer<T> element) {
        space(Integer.BYTES).putInt(list.size());
        list.forEach(element);
        return this;
    }

    private CommandEncoder range(KeyRange range) {
        return bytes(range.key()).bytes(range.end());
    }

    private CommandEncoder bytes(byte[] bytes) {
        space(Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes);
        return this;
    }

    private CommandEncoder number(long number) {
        space(Long.BYTES).putLong(number);
        return this;
    }

    @SuppressWarnings("EnumOrdinal") // the enums document that their order is fixed
    private CommandEncoder constant(Enum<?> constant) {
        return code(constant.ordinal());
    }

    private CommandEncoder flag(boolean flag) {
        return code(flag ? 1 : 0);
    }

    private CommandEncoder code(int code) {
        space(1).put((byte) code);
        return this;
    }

    private ByteBuffer space(int bytes) {
        if (out.remaining() < bytes) {
            out = ByteBuffer.allocate(2 * out.capacity() + bytes).put(out.flip());
        }
        return out;
    }
}
