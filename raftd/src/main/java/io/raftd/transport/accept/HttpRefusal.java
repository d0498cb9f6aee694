package io.raftd.transport.accept;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.raftd.text.TerminalText;
import java.util.concurrent.TimeUnit;

/** Tells an HTTP client why its connection is refused, without parsing what it has sent. */
enum HttpRefusal {
    DENIED("403 Forbidden"),
    DISABLED("404 Not Found"),
    UNAVAILABLE("503 Service Unavailable");

    private static final long LINGER_MS = 1000;
    private static final int SETTINGS = 4;
    private static final int GOAWAY = 7;
    private static final int REFUSED_STREAM = 7;

    private final String status;

    HttpRefusal(String status) {
        this.status = status;
    }

    /** Sends the reason, and closes the connection after the client has had time to read it. */
    void send(ChannelHandlerContext ctx, boolean http2, String reason) {
        byte[] text = (TerminalText.escape(reason) + (http2 ? "" : "\n")).getBytes(UTF_8);
        ByteBuf out = ctx.alloc().buffer();
        if (http2) {
            out.writeMedium(0).writeByte(SETTINGS).writeByte(0).writeInt(0);
            out.writeMedium(2 * Integer.BYTES + text.length)
                    .writeByte(GOAWAY)
                    .writeByte(0)
                    .writeInt(0);
            out.writeInt(0).writeInt(REFUSED_STREAM);
        } else {
            out.writeCharSequence(
                    String.join(
                            "\r\n",
                            "HTTP/1.1 " + status,
                            "Content-Type: text/plain; charset=utf-8",
                            "Content-Length: " + text.length,
                            "Connection: close",
                            "",
                            ""),
                    UTF_8);
        }
        ctx.writeAndFlush(out.writeBytes(text));
        ctx.executor().schedule(() -> ctx.close(), LINGER_MS, TimeUnit.MILLISECONDS);
    }
}
