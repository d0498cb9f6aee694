package io.raftd.kv.command;

import io.raftd.accounts.AccountsFormat;
import io.raftd.kv.command.Command.CompareAndSet;
import io.raftd.kv.command.Command.Delete;
import io.raftd.kv.command.Command.Expect;
import io.raftd.kv.command.Command.Increment;
import io.raftd.kv.command.Command.Put;
import io.raftd.kv.command.RestoreStep.Abort;
import io.raftd.kv.command.RestoreStep.Batch;
import io.raftd.kv.command.RestoreStep.Begin;
import io.raftd.kv.command.RestoreStep.Commit;
import io.raftd.kv.command.RestoreStep.Pair;
import io.raftd.raft.model.Entry;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Encodes and decodes a {@link Proposal} as the payload of a COMMAND log entry. A proposal is a
 * command together with a stamp that identifies the client's session. Old logs must stay readable,
 * so a format change needs a new command kind or a new version. Numbers are big-endian. Sizes in
 * parentheses are in bytes.
 *
 * <pre>
 *   proposal         = version(1) kind(1) stamp [caller] [checked at] [key | restore id(16)] body
 *   caller           = length(1) byte*                              from version 2 on
 *   checked at       = revision(8) of the users and roles           from version 3 on
 *   stamp            = session id(16) sequence(8) first incomplete(8) cluster time in ms(8)
 *   key              = length(2) byte*
 *   bytes            = length(4) byte*
 *   body of put          (kind 1) = bytes                           the value
 *           delete       (kind 2) =
 *           compare, set (kind 3) = expect bytes                    the new value
 *           increment    (kind 4) = by(8)
 *           begin restore  (kind 5) = items(8) bytes(8) digest(8)
 *           restore batch  (kind 6) = number(8) count(4) pair*
 *           commit restore (kind 7) =
 *           abort restore  (kind 8) =
 *           coordination   (kind 9)                                 see MvccFormat
 *           begin import  (kind 10) = items(8) bytes(8) digest(8) revision(8)
 *           import batch  (kind 11) = number(8) count(4) (pair origin)* count(4) (id(8) ttl(8))*
 *           commit import (kind 12) = bytes                         see AccountsFormat
 *   origin           = create revision(8) mod revision(8) version(8) lease id(8)
 *   expect           = 0 | 1 revision(8) | 2 bytes                  absent, revision, value
 *   pair             = key bytes
 * </pre>
 */
public final class CommandCodec {
    static final byte VERSION = 1;
    static final byte VERSION_WITH_CALLER = 2;
    static final byte VERSION_CHECKED = 3;
    static final byte PUT = 1;
    static final byte DELETE = 2;
    static final byte COMPARE_AND_SET = 3;
    static final byte INCREMENT = 4;
    static final byte BEGIN = 5;
    static final byte BATCH = 6;
    static final byte COMMIT = 7;
    static final byte ABORT = 8;
    static final byte MVCC = 9;
    static final byte BEGIN_IMPORT = 10;
    static final byte IMPORT_BATCH = 11;
    static final byte COMMIT_ACCOUNTS = 12;
    static final byte ABSENT = 0;
    static final byte REVISION = 1;
    static final byte VALUE = 2;

    /** The size of the fields before the key: version, kind, stamp and key length. */
    static final int FIXED = 44;

    /** The maximum combined size of the key and value in a put. */
    public static final int MAX_ITEM_BYTES = Entry.MAX_BYTES - Entry.HEADER - FIXED - Integer.BYTES;

    /** The size of the fields before a restore step's body: version, kind, stamp and id. */
    private static final int RESTORE_FIXED = 58;

    /** The size of a pair's two length fields. */
    private static final int PAIR_FIXED = Short.BYTES + Integer.BYTES;

    /** The maximum combined size of one key and its value in a restore batch. */
    public static final int MAX_PAIR_BYTES = Entry.MAX_BYTES
            - Entry.HEADER
            - RESTORE_FIXED
            - Long.BYTES
            - Integer.BYTES
            - PAIR_FIXED;

    private CommandCodec() {}

    public static byte[] encode(Proposal proposal) {
        return new CommandEncoder(proposal).write(proposal.command()).toArray();
    }

    /**
     * Decodes a proposal.
     *
     * @throws IllegalArgumentException unless the range holds exactly one valid proposal
     */
    public static Proposal decode(byte[] b, int offset, int length) {
        ByteBuffer in = ByteBuffer.wrap(b, offset, length);
        try {
            Proposal proposal = decode(in);
            if (in.hasRemaining()) {
                throw new IllegalArgumentException("invalid command: " + in.remaining()
                        + " unexpected bytes at the end of the record");
            }
            return proposal;
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException(
                    "the command is truncated after " + length + " bytes", e);
        }
    }

    /** Returns whether an encoded proposal holds a {@link MvccCommand}. */
    public static boolean isMvcc(byte[] proposal) {
        return proposal.length > 1 && proposal[1] == MVCC;
    }

    private static Proposal decode(ByteBuffer in) {
        byte version = in.get();
        if (version < VERSION || version > VERSION_CHECKED) {
            throw new IllegalArgumentException(
                    "this raftd does not support command version " + version);
        }
        byte kind = in.get();
        SessionStamp stamp = new SessionStamp(id(in), in.getLong(), in.getLong(), in.getLong());
        byte[] caller =
                version == VERSION ? Proposal.NO_CALLER : bytes(in, Byte.toUnsignedInt(in.get()));
        long checkedAt = version == VERSION_CHECKED ? in.getLong() : 0;
        Command command = switch (kind) {
            case PUT -> new Put(key(in), bytes(in, in.getInt()));
            case DELETE -> new Delete(key(in));
            case COMPARE_AND_SET -> new CompareAndSet(key(in), expect(in), bytes(in, in.getInt()));
            case INCREMENT -> new Increment(key(in), in.getLong());
            case BEGIN -> new Begin(id(in), in.getLong(), in.getLong(), in.getLong());
            case BEGIN_IMPORT ->
                new Begin(id(in), in.getLong(), in.getLong(), in.getLong(), in.getLong());
            case BATCH -> new Batch(id(in), in.getLong(), pairs(in, false));
            case IMPORT_BATCH ->
                new Batch(
                        id(in),
                        in.getLong(),
                        pairs(in, true),
                        MvccFormat.list(
                                in, at -> new RestoreStep.Lease(at.getLong(), at.getLong())));
            case COMMIT_ACCOUNTS ->
                new Commit(id(in), AccountsFormat.decode(bytes(in, in.getInt())));
            case COMMIT -> new Commit(id(in));
            case ABORT -> new Abort(id(in));
            case MVCC -> MvccFormat.decode(in);
            default ->
                throw new IllegalArgumentException(
                        "command kind " + kind + " is not supported by this release");
        };
        return new Proposal(stamp, command, caller, checkedAt);
    }

    private static byte[] key(ByteBuffer in) {
        return bytes(in, Short.toUnsignedInt(in.getShort()));
    }

    private static UUID id(ByteBuffer in) {
        return new UUID(in.getLong(), in.getLong());
    }

    private static List<Pair> pairs(ByteBuffer in, boolean imported) {
        int count = in.getInt();
        if (count < 0) {
            throw new IllegalArgumentException("the command has a negative key count: " + count);
        }
        if (count > in.remaining() / PAIR_FIXED) {
            throw new BufferUnderflowException();
        }
        List<Pair> pairs = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            pairs.add(new Pair(key(in), bytes(in, in.getInt()), imported ? origin(in) : null));
        }
        return pairs;
    }

    private static RestoreStep.Origin origin(ByteBuffer in) {
        return new RestoreStep.Origin(in.getLong(), in.getLong(), in.getLong(), in.getLong());
    }

    private static Expect expect(ByteBuffer in) {
        byte kind = in.get();
        return switch (kind) {
            case ABSENT -> new Expect.Absent();
            case REVISION -> new Expect.Revision(in.getLong());
            case VALUE -> new Expect.Value(bytes(in, in.getInt()));
            default ->
                throw new IllegalArgumentException(
                        "condition kind " + kind + " is not supported by this release");
        };
    }

    static byte[] bytes(ByteBuffer in, int length) {
        if (length < 0) {
            throw new IllegalArgumentException(
                    "a field of the command has a negative length: " + length);
        }
        if (length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
