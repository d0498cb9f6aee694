package io.raftd.etcd.server;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.raftd.capacity.work.WorkBudget;
import io.raftd.etcd.grpc.GrpcException;
import io.raftd.etcd.rpc.LargeMessage;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.SharedElements;
import io.raftd.text.Advice;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a large message for gRPC. The length of a message comes before its bytes, so a first pass
 * adds up the lengths and a second pass writes.
 */
final class GrpcEncoder implements PieceEncoder {
    /** Shared bytes below this size are copied, which is cheaper than a buffer of their own. */
    private static final int COPIED_BYTES = 1 << 10;

    private final LargeMessage message;
    private final Consumer<ByteBuf> output;

    /** The lengths of the message and of the large messages in it, in the order of their starts. */
    private final ArrayDeque<Length> lengths = new ArrayDeque<>(2);

    private MessagePass pass;
    private @Nullable ByteBuf piece;
    private boolean writing;

    private static final class Length {
        long bytes;
    }

    GrpcEncoder(LargeMessage message, Consumer<ByteBuf> output) {
        this.message = message;
        this.output = output;
        pass = new MessagePass(message, new Measuring());
    }

    @Override
    public boolean encode(WorkBudget budget) throws GrpcException {
        if (!writing) {
            if (!pass.advance(budget)) {
                return false;
            }
            long bytes = lengths.element().bytes;
            if (bytes > Integer.MAX_VALUE) {
                throw new GrpcException(
                        RpcCode.RESOURCE_EXHAUSTED,
                        Advice.join(
                                "raftd: the response is too large: " + bytes
                                        + " bytes, but gRPC allows at most 2 GiB",
                                "set a limit, and read the keys page by page"));
            }
            writing = true;
            pass = new MessagePass(message, new Writing());
        }
        boolean complete = pass.advance(budget);
        endPiece();
        return complete;
    }

    @Override
    public boolean hasBegun() {
        return writing;
    }

    private void endPiece() {
        if (piece != null && piece.isReadable()) {
            output.accept(piece);
        }
        piece = null;
    }

    private ByteBuf piece() {
        if (piece == null) {
            piece = Unpooled.buffer();
        }
        return piece;
    }

    private static long framed(int field, long bytes) {
        return CodedOutputStream.computeTagSize(field)
                + CodedOutputStream.computeUInt64SizeNoTag(bytes)
                + bytes;
    }

    private static int size(Object element) {
        return element instanceof Message fields
                ? fields.getSerializedSize()
                : ((ByteString) element).size();
    }

    private static byte[] bytes(int field, SharedElements shared) {
        return shared.protobuf(messages -> {
            ByteBuf out = Unpooled.buffer();
            messages.forEach(element -> writeElement(out, field, element));
            return ByteBufUtil.getBytes(out);
        });
    }

    private static void writeElement(ByteBuf out, int field, Object element) {
        writeStart(out, field, size(element));
        writeBody(out, element);
    }

    private static void writeStart(ByteBuf out, int field, int length) {
        writeVarint(out, field << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED);
        writeVarint(out, length);
    }

    private static void writeVarint(ByteBuf out, int value) {
        int rest = value;
        for (; rest >= 0x80; rest >>>= 7) {
            out.writeByte(rest | 0x80);
        }
        out.writeByte(rest);
    }

    private static void writeBody(ByteBuf out, Object element) {
        int size = size(element);
        int start = out.ensureWritable(size).arrayOffset() + out.writerIndex();
        if (element instanceof Message fields) {
            try {
                fields.writeTo(CodedOutputStream.newInstance(out.array(), start, size));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        } else {
            ((ByteString) element).copyTo(out.array(), start);
        }
        out.writerIndex(out.writerIndex() + size);
    }

    private final class Measuring implements MessagePass.Visitor {
        private final ArrayDeque<Length> open = new ArrayDeque<>(2);

        @Override
        public void begin(@Nullable LargeMessage parent, LargeMessage nested) {
            Length length = new Length();
            length.bytes = nested.head().getSerializedSize();
            lengths.add(length);
            open.push(length);
        }

        @Override
        public long element(LargeMessage parent, Object element) {
            open.element().bytes += element instanceof SharedElements shared
                    ? bytes(parent.field(), shared).length
                    : framed(parent.field(), size(element));
            return WorkBudget.KEY;
        }

        @Override
        public void end(@Nullable LargeMessage parent, @Nullable Message tail) {
            Length ended = open.pop();
            ended.bytes += tail == null ? 0 : tail.getSerializedSize();
            if (parent != null) {
                open.element().bytes += framed(parent.field(), ended.bytes);
            }
        }
    }

    private final class Writing implements MessagePass.Visitor {
        @Override
        public void begin(@Nullable LargeMessage parent, LargeMessage nested) {
            int length = (int) lengths.remove().bytes;
            if (parent == null) {
                piece().writeByte(0).writeInt(length);
            } else {
                writeStart(piece(), parent.field(), length);
            }
            writeBody(piece(), nested.head());
        }

        @Override
        public long element(LargeMessage parent, Object element) {
            if (!(element instanceof SharedElements shared)) {
                writeElement(piece(), parent.field(), element);
                return (long) WorkBudget.KEY + size(element);
            }
            byte[] bytes = bytes(parent.field(), shared);
            if (bytes.length < COPIED_BYTES) {
                piece().writeBytes(bytes);
            } else {
                endPiece();
                output.accept(Unpooled.wrappedBuffer(bytes));
            }
            return bytes.length;
        }

        @Override
        public void end(@Nullable LargeMessage parent, @Nullable Message tail) {
            if (tail != null) {
                writeBody(piece(), tail);
            }
        }
    }
}
