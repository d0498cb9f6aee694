package io.raftd.etcd.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import io.raftd.etcd.rpc.RpcCode;
import io.raftd.etcd.rpc.RpcStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes gRPC's messages, statuses and timeouts. */
public final class GrpcFormat {
    public static final AsciiString CONTENT_TYPE = AsciiString.cached("application/grpc");
    public static final AsciiString TIMEOUT = AsciiString.cached("grpc-timeout");

    private static final AsciiString STATUS = AsciiString.cached("grpc-status");
    private static final AsciiString MESSAGE = AsciiString.cached("grpc-message");
    private static final AsciiString CAUSE = AsciiString.cached("raftd-cause");

    /** A message starts with a compression flag and its length. */
    private static final int PREFIX_BYTES = 5;

    /** A message above this size is encoded into an off-heap buffer. */
    private static final int MAX_HEAP_BYTES = 4 << 10;

    /** With the cause, keeps the escaped trailers below the 8 KiB that clients accept. */
    private static final int MAX_STATUS_BYTES = 2000;

    private static final int MAX_CAUSE_BYTES = 500;

    private static final int MAX_TIMEOUT_DIGITS = 8;

    /** Parses the bytes of one message. */
    @FunctionalInterface
    public interface BodyParser<M> {
        M parse(byte[] body) throws IOException, GrpcException;
    }

    private GrpcFormat() {}

    /** Returns whether a content type is gRPC's, which may have a subtype or parameters. */
    public static boolean isContentType(AsciiString type) {
        int end = CONTENT_TYPE.length();
        return type.startsWith(CONTENT_TYPE)
                && (type.length() == end || type.charAt(end) == '+' || type.charAt(end) == ';');
    }

    public static ByteBuf encode(Message message, ByteBufAllocator allocator) {
        int size = message.getSerializedSize();
        ByteBuf out = size <= MAX_HEAP_BYTES
                ? Unpooled.wrappedBuffer(new byte[PREFIX_BYTES + size]).clear()
                : allocator.directBuffer(PREFIX_BYTES + size);
        out.writeByte(0).writeInt(size);
        try {
            CodedOutputStream body = out.hasArray()
                    ? CodedOutputStream.newInstance(out.array(), PREFIX_BYTES, size)
                    : CodedOutputStream.newInstance(out.nioBuffer(PREFIX_BYTES, size));
            message.writeTo(body);
            body.flush();
        } catch (IOException e) {
            out.release();
            throw new UncheckedIOException(e);
        }
        return out.writerIndex(PREFIX_BYTES + size);
    }

    /** Reads the next message. Reads nothing and returns null if the message is incomplete. */
    public static <M> @Nullable M decode(ByteBuf in, BodyParser<M> parser, int maxBytes)
            throws GrpcException {
        if (in.readableBytes() < PREFIX_BYTES) {
            return null;
        }
        if (in.getByte(in.readerIndex()) != 0) {
            throw new GrpcException(RpcCode.UNIMPLEMENTED, "grpc: compression is not supported");
        }
        long size = in.getUnsignedInt(in.readerIndex() + 1);
        checkSize(size, maxBytes);
        if (in.readableBytes() < PREFIX_BYTES + size) {
            return null;
        }
        byte[] body = new byte[(int) size];
        in.skipBytes(PREFIX_BYTES).readBytes(body);
        try {
            return parser.parse(body);
        } catch (IOException e) {
            throw new GrpcException(RpcCode.INTERNAL, "grpc: invalid message: " + e.getMessage());
        }
    }

    /** Throws the error that etcd gives for a message above the limit. */
    public static void checkSize(long size, int maxBytes) throws GrpcException {
        if (size > maxBytes) {
            throw new GrpcException(
                    RpcCode.RESOURCE_EXHAUSTED,
                    "grpc: received message larger than max (" + size + " vs. " + maxBytes + ")");
        }
    }

    /** Adds a status to the trailers (a response's last headers), and returns the trailers. */
    public static Http2Headers withStatus(Http2Headers trailers, RpcStatus status) {
        trailers.add(STATUS, AsciiString.of(Integer.toString(status.code().number())));
        addEscaped(trailers, MESSAGE, status.message(), MAX_STATUS_BYTES);
        addEscaped(trailers, CAUSE, status.cause(), MAX_CAUSE_BYTES);
        return trailers;
    }

    private static void addEscaped(
            Http2Headers trailers, AsciiString name, String value, int maxBytes) {
        byte[] text = value.getBytes(UTF_8);
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; i < Math.min(text.length, maxBytes); i++) {
            if (text[i] < ' ' || text[i] > '~' || text[i] == '%') {
                escaped.append('%').append(HexFormat.of().withUpperCase().toHexDigits(text[i]));
            } else {
                escaped.append((char) text[i]);
            }
        }
        if (!escaped.isEmpty()) {
            trailers.add(name, escaped.toString());
        }
    }

    /** Returns the status in a response's last headers. */
    public static RpcStatus statusOf(Http2Headers trailers) {
        int number = trailers.getInt(STATUS, -1);
        if (number == 0) {
            return RpcStatus.OK;
        }
        return new RpcStatus(
                RpcCode.of(number),
                unescape(trailers.get(
                        MESSAGE, number < 0 ? "the answer is not a gRPC response" : "")),
                unescape(trailers.get(CAUSE, "")));
    }

    private static String unescape(CharSequence text) {
        try {
            return URLDecoder.decode(text.toString().replace("+", "%2B"), UTF_8);
        } catch (IllegalArgumentException badEscape) {
            return text.toString();
        }
    }

    /**
     * Converts a timeout such as {@code 250m} to milliseconds. The result is at least 1, or 0 if
     * the text is null.
     */
    public static long timeoutMillis(@Nullable CharSequence text) throws GrpcException {
        if (text == null) {
            return 0;
        }
        int digits = text.length() - 1;
        if (digits < 1 || digits > MAX_TIMEOUT_DIGITS) {
            throw malformedTimeout(text);
        }
        TimeUnit unit = switch (text.charAt(digits)) {
            case 'H' -> TimeUnit.HOURS;
            case 'M' -> TimeUnit.MINUTES;
            case 'S' -> TimeUnit.SECONDS;
            case 'm' -> TimeUnit.MILLISECONDS;
            case 'u' -> TimeUnit.MICROSECONDS;
            case 'n' -> TimeUnit.NANOSECONDS;
            default -> throw malformedTimeout(text);
        };
        try {
            return Math.max(1, unit.toMillis(Integer.parseUnsignedInt(text, 0, digits, 10)));
        } catch (NumberFormatException e) {
            throw malformedTimeout(text);
        }
    }

    private static GrpcException malformedTimeout(CharSequence text) {
        return new GrpcException(RpcCode.INTERNAL, "malformed grpc-timeout: " + text);
    }
}
