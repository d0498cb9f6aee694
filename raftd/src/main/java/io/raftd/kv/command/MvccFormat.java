package io.raftd.kv.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftd.accounts.Permission;
import io.raftd.keys.KeyRange;
import io.raftd.kv.command.MvccCommand.Compact;
import io.raftd.kv.command.MvccCommand.Confined;
import io.raftd.kv.command.MvccCommand.Expire;
import io.raftd.kv.command.MvccCommand.Fenced;
import io.raftd.kv.command.MvccCommand.Grant;
import io.raftd.kv.command.MvccCommand.LimitHistory;
import io.raftd.kv.command.MvccCommand.Renew;
import io.raftd.kv.command.MvccCommand.Revoke;
import io.raftd.kv.command.TransactionOp.Delete;
import io.raftd.kv.command.TransactionOp.Detail;
import io.raftd.kv.command.TransactionOp.Expiry;
import io.raftd.kv.command.TransactionOp.Put;
import io.raftd.kv.command.TransactionOp.Range;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Defines how a log entry stores a {@link MvccCommand}, and decodes it. Such a command is a
 * transaction, or an operation on leases or on the history of changes. The encoded command is the
 * body of a proposal, whose other fields {@link CommandCodec} describes.
 *
 * <p>Sizes in parentheses are in bytes. The field {@code bytes} is a four-byte length followed by
 * that many bytes. An enum constant is stored as its ordinal, in one byte.
 *
 * <pre>
 *   body        = 1 transaction
 *               | 2 bytes token(8) bytes            fenced (runs only while a lock is held): the
 *                                                   lock's key, its token, and a whole proposal
 *               | 11 revision(8)                    trim history, from feature level 4 on
 *               | 3 id(8) ttl in ms(8)              grant
 *               | 4 count(4) id(8)*                 renew
 *               | 5 id(8) bytes                     revoke; bytes is the permitted key prefix
 *               | 6                                 expire
 *               | 7 revision(8)                     compact
 *               | 8 size(8)                         limit history
 *               | 9 id(8) ttl in ms(8) bytes        grant with an owner, from feature level 3 on
 *               | 10 bytes count(4) id(8)* bytes    confined, from feature level 4 on: the key
 *                                                   prefix, the leases, and a whole proposal
 *               | 12 bytes count(4) id(8)* bytes    the same with a user's name
 *               | 13 revision(8)                    advance, from feature level 4 on
 *               | 14 action(1) bytes bytes          change accounts, from feature level 4 on: the
 *                    type(1) range bytes            user, role, permission and secret
 *   transaction = count(4) comparison* count(4) operation* count(4) operation*
 *   comparison  = range target(1) relation(1) number(8) bytes
 *   operation   = 1 transaction
 *               | 2 range revision(8) limit(8) detail(1) count(1)             read
 *               | 3 bytes (0 | 1 bytes) expiry(1) operand(8) previous(1)      put
 *               | 4 range previous(1)                                         delete
 *   range       = bytes bytes
 * </pre>
 */
final class MvccFormat {
    static final byte TRANSACTION = 1;
    static final byte FENCED = 2;
    static final byte GRANT = 3;
    static final byte RENEW = 4;
    static final byte REVOKE = 5;
    static final byte EXPIRE = 6;
    static final byte COMPACT = 7;
    static final byte LIMIT_HISTORY = 8;
    static final byte OWNED_GRANT = 9;
    static final byte CONFINED = 10;
    static final byte TRIM_HISTORY = 11;
    static final byte CONFINED_USER = 12;
    static final byte ADVANCE = 13;
    static final byte ACCOUNT_CHANGE = 14;

    static final byte RANGE = 2;
    static final byte PUT = 3;
    static final byte DELETE = 4;

    private MvccFormat() {}

    static MvccCommand decode(ByteBuffer in) {
        byte kind = in.get();
        return switch (kind) {
            case TRANSACTION -> transaction(in);
            case FENCED -> new Fenced(bytes(in), in.getLong(), command(bytes(in)));
            case CONFINED ->
                new Confined(bytes(in), list(in, ByteBuffer::getLong), command(bytes(in)));
            case CONFINED_USER ->
                new Confined(
                        new byte[0], text(in), list(in, ByteBuffer::getLong), command(bytes(in)));
            case ADVANCE -> new MvccCommand.Advance(in.getLong());
            case ACCOUNT_CHANGE ->
                new AccountChange(
                        constant(in, AccountChange.Action.values()),
                        text(in),
                        text(in),
                        new Permission(constant(in, Permission.Type.values()), range(in)),
                        bytes(in));
            case GRANT -> new Grant(in.getLong(), in.getLong());
            case OWNED_GRANT -> new Grant(in.getLong(), in.getLong(), bytes(in));
            case RENEW -> new Renew(list(in, ByteBuffer::getLong));
            case REVOKE -> new Revoke(in.getLong(), bytes(in));
            case EXPIRE -> new Expire();
            case COMPACT -> new Compact(in.getLong());
            case LIMIT_HISTORY -> new LimitHistory(in.getLong());
            case TRIM_HISTORY -> new MvccCommand.TrimHistory(in.getLong());
            default -> throw unknown("coordination command", kind);
        };
    }

    private static Command command(byte[] proposal) {
        return CommandCodec.decode(proposal, 0, proposal.length).command();
    }

    private static Transaction transaction(ByteBuffer in) {
        return new Transaction(
                list(in, MvccFormat::comparison),
                list(in, MvccFormat::operation),
                list(in, MvccFormat::operation));
    }

    private static Comparison comparison(ByteBuffer in) {
        return new Comparison(
                range(in),
                constant(in, Comparison.Target.values()),
                constant(in, Comparison.Relation.values()),
                in.getLong(),
                bytes(in));
    }

    private static TransactionOp operation(ByteBuffer in) {
        byte kind = in.get();
        return switch (kind) {
            case TRANSACTION -> transaction(in);
            case RANGE ->
                new Range(
                        range(in),
                        in.getLong(),
                        in.getLong(),
                        constant(in, Detail.values()),
                        flag(in));
            case PUT ->
                new Put(
                        bytes(in),
                        flag(in) ? bytes(in) : null,
                        constant(in, Expiry.values()),
                        in.getLong(),
                        flag(in));
            case DELETE -> new Delete(range(in), flag(in));
            default -> throw unknown("operation", kind);
        };
    }

    private static String text(ByteBuffer in) {
        return new String(bytes(in), UTF_8);
    }

    static <T> List<T> list(ByteBuffer in, Function<ByteBuffer, T> element) {
        List<T> list = new ArrayList<>();
        for (long left = Integer.toUnsignedLong(in.getInt()); left > 0; left--) {
            list.add(element.apply(in));
        }
        return list;
    }

    private static KeyRange range(ByteBuffer in) {
        return new KeyRange(bytes(in), bytes(in));
    }

    private static byte[] bytes(ByteBuffer in) {
        return CommandCodec.bytes(in, in.getInt());
    }

    private static boolean flag(ByteBuffer in) {
        byte flag = in.get();
        if (flag != 0 && flag != 1) {
            throw unknown("flag", flag);
        }
        return flag == 1;
    }

    private static <T> T constant(ByteBuffer in, T[] constants) {
        byte position = in.get();
        if (position < 0 || position >= constants.length) {
            throw unknown("option", position);
        }
        return constants[position];
    }

    private static IllegalArgumentException unknown(String what, byte code) {
        return new IllegalArgumentException(
                what + " " + code + " is not supported by this release");
    }
}
