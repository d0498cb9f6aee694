package io.raftd.kv.command;

import io.raftd.keys.KeyRange;
import io.raftd.kv.command.MvccCommand.Compact;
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
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Encodes and decodes a {@link MvccCommand} for storage in a log entry. Such a command is a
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
 *               | 3 id(8) ttl in ms(8)              grant
 *               | 4 count(4) id(8)*                 renew
 *               | 5 id(8) bytes                     revoke; bytes is the permitted key prefix
 *               | 6                                 expire
 *               | 7 revision(8)                     compact
 *               | 8 size(8)                         limit history
 *               | 9 id(8) ttl in ms(8) bytes        grant with an owner, from feature level 3 on
 *   transaction = count(4) comparison* count(4) operation* count(4) operation*
 *   comparison  = range target(1) relation(1) number(8) bytes
 *   operation   = 1 transaction
 *               | 2 range revision(8) limit(8) detail(1) count(1)             read
 *               | 3 bytes (0 | 1 bytes) expiry(1) operand(8) previous(1)      put
 *               | 4 range previous(1)                                         delete
 *   range       = bytes bytes
 * </pre>
 */
final class MvccCodec {
    private static final byte TRANSACTION = 1;
    private static final byte FENCED = 2;
    private static final byte GRANT = 3;
    private static final byte RENEW = 4;
    private static final byte REVOKE = 5;
    private static final byte EXPIRE = 6;
    private static final byte COMPACT = 7;
    private static final byte LIMIT_HISTORY = 8;
    private static final byte OWNED_GRANT = 9;

    private static final byte RANGE = 2;
    private static final byte PUT = 3;
    private static final byte DELETE = 4;

    private MvccCodec() {}

    /** Returns the bytes that {@code head} already holds, followed by the encoded command. */
    static byte[] encode(ByteBuffer head, MvccCommand command) {
        ByteBuffer out = command.visit(new Output(head)).out;
        byte[] encoded = new byte[out.position()];
        out.get(0, encoded);
        return encoded;
    }

    static MvccCommand decode(ByteBuffer in) {
        byte kind = in.get();
        return switch (kind) {
            case TRANSACTION -> transaction(in);
            case FENCED -> new Fenced(bytes(in), in.getLong(), command(bytes(in)));
            case GRANT -> new Grant(in.getLong(), in.getLong());
            case OWNED_GRANT -> new Grant(in.getLong(), in.getLong(), bytes(in));
            case RENEW -> new Renew(list(in, ByteBuffer::getLong));
            case REVOKE -> new Revoke(in.getLong(), bytes(in));
            case EXPIRE -> new Expire();
            case COMPACT -> new Compact(in.getLong());
            case LIMIT_HISTORY -> new LimitHistory(in.getLong());
            default -> throw unknown("coordination command", kind);
        };
    }

    private static Command command(byte[] proposal) {
        return CommandCodec.decode(proposal, 0, proposal.length).command();
    }

    private static Transaction transaction(ByteBuffer in) {
        return new Transaction(
                list(in, MvccCodec::comparison),
                list(in, MvccCodec::operation),
                list(in, MvccCodec::operation));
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

    private static <T> List<T> list(ByteBuffer in, Function<ByteBuffer, T> element) {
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
        return new IllegalArgumentException(what + " " + code + " is not known to this version");
    }

    /** Appends fields to a buffer that grows as needed. */
    private static final class Output implements MvccCommand.Visitor<Output> {
        private ByteBuffer out;

        Output(ByteBuffer head) {
            out = head;
        }

        @Override
        public Output transaction(Transaction t) {
            return code(TRANSACTION)
                    .list(t.comparisons(), this::comparison)
                    .list(t.then(), this::operation)
                    .list(t.otherwise(), this::operation);
        }

        @Override
        public Output fenced(Fenced f) {
            return code(FENCED)
                    .bytes(f.key())
                    .number(f.token())
                    .bytes(CommandCodec.encode(new Proposal(SessionStamp.NONE, f.command())));
        }

        @Override
        public Output grant(Grant g) {
            return g.owner().length == 0
                    ? code(GRANT).number(g.id()).number(g.ttlMs())
                    : code(OWNED_GRANT).number(g.id()).number(g.ttlMs()).bytes(g.owner());
        }

        @Override
        public Output renew(Renew r) {
            return code(RENEW).list(r.ids(), this::number);
        }

        @Override
        public Output revoke(Revoke r) {
            return code(REVOKE).number(r.id()).bytes(r.prefix());
        }

        @Override
        public Output expire() {
            return code(EXPIRE);
        }

        @Override
        public Output compact(Compact c) {
            return code(COMPACT).number(c.revision());
        }

        @Override
        public Output limitHistory(LimitHistory l) {
            return code(LIMIT_HISTORY).number(l.bytes());
        }

        private void comparison(Comparison c) {
            range(c.keys())
                    .constant(c.target())
                    .constant(c.relation())
                    .number(c.number())
                    .bytes(c.value());
        }

        private void operation(TransactionOp op) {
            if (op instanceof Range r) {
                code(RANGE)
                        .range(r.keys())
                        .number(r.revision())
                        .number(r.limit())
                        .constant(r.detail())
                        .flag(r.count());
            } else if (op instanceof Put p) {
                code(PUT).bytes(p.key()).flag(p.value() != null);
                if (p.value() != null) {
                    bytes(p.value());
                }
                constant(p.expiry()).number(p.operand()).flag(p.previous());
            } else if (op instanceof Delete d) {
                code(DELETE).range(d.keys()).flag(d.previous());
            } else {
                transaction((Transaction) op);
            }
        }

        private <T> Output list(List<T> list, Consumer<T> element) {
            room(Integer.BYTES).putInt(list.size());
            list.forEach(element);
            return this;
        }

        private Output range(KeyRange range) {
            return bytes(range.key()).bytes(range.end());
        }

        private Output bytes(byte[] bytes) {
            room(Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes);
            return this;
        }

        private Output number(long number) {
            room(Long.BYTES).putLong(number);
            return this;
        }

        @SuppressWarnings("EnumOrdinal") // the enums document that their order is fixed
        private Output constant(Enum<?> constant) {
            return code(constant.ordinal());
        }

        private Output flag(boolean flag) {
            return code(flag ? 1 : 0);
        }

        private Output code(int code) {
            room(1).put((byte) code);
            return this;
        }

        private ByteBuffer room(int bytes) {
            if (out.remaining() < bytes) {
                out = ByteBuffer.allocate(2 * out.capacity() + bytes).put(out.flip());
            }
            return out;
        }
    }
}
