package io.raftd.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import io.raftd.fixture.EtcdTestClient;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FrameLimits;
import io.raftd.protocol.FramePrefix;
import io.raftd.protocol.wire.Hello;
import io.raftd.protocol.wire.Refused;
import io.raftd.protocol.wire.Response;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Locale;
import javax.net.ssl.SSLContext;

/**
 * A connection that speaks raftd's frames or HTTP/1 by hand, and so retries and follows nothing.
 */
record WireConnection(Socket socket) implements AutoCloseable {
    /** What an HTTP server said. Of a stream, {@code body} is the first piece. */
    record Page(int status, String body, boolean streams) {}

    static WireConnection to(String address) throws IOException {
        Endpoint node = Endpoint.parse(address);
        Socket socket = new Socket(node.host(), node.port());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) EtcdTestClient.BOUND.toMillis());
        return new WireConnection(socket);
    }

    WireConnection secured(SSLContext tls) throws IOException {
        return new WireConnection(
                tls.getSocketFactory().createSocket(socket, "127.0.0.1", 0, true));
    }

    /** Returns whether the node has welcomed this client. */
    boolean greet(Hello.Builder hello) throws IOException {
        send(FrameKind.HELLO, 0, hello.build());
        Frame answer = receive();
        if (answer.kind() == FrameKind.REFUSED) {
            assertThat(Refused.parseFrom(answer.header()).getCode())
                    .isEqualTo(ErrorCode.DENIED.number());
        }
        return answer.kind() == FrameKind.WELCOME;
    }

    void send(FrameKind kind, long id, MessageLite header) throws IOException {
        socket.getOutputStream().write(Frame.encode(kind, id, header, Frame.EMPTY));
    }

    /** Returns the next answer to a request. Throws EOFException if the node has closed. */
    Response answer(long id) throws IOException {
        Frame frame = receive();
        while (frame.kind() != FrameKind.RESPONSE || frame.id() != id) {
            frame = receive();
        }
        return Response.parseFrom(frame.header());
    }

    private Frame receive() throws IOException {
        FramePrefix prefix =
                FramePrefix.read(ByteBuffer.wrap(read(FramePrefix.BYTES)), FrameLimits.PEER);
        return new Frame(prefix, read(prefix.headerLength()), read(prefix.bodyLength()));
    }

    private byte[] read(int length) throws IOException {
        byte[] bytes = new byte[length];
        new DataInputStream(socket.getInputStream()).readFully(bytes);
        return bytes;
    }

    void request(String verb, String path, String token, String body) throws IOException {
        String head =
                "%s %s HTTP/1.1\r\nHost: node\r\nAuthorization: %s\r\nContent-Length: %d\r\n\r\n"
                        .formatted(
                                verb,
                                path,
                                token.isEmpty() ? "" : "Bearer " + token,
                                body.length());
        socket.getOutputStream().write((head + body).getBytes(UTF_8));
    }

    Page page() throws IOException {
        int status = Integer.parseInt(line().substring(9, 12));
        int length = -1;
        for (String line = line(); !line.isEmpty(); line = line()) {
            if (line.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
                length = Integer.parseInt(line.substring(line.indexOf(':') + 1).strip());
            }
        }
        return new Page(status, length < 0 ? piece() : new String(read(length), UTF_8), length < 0);
    }

    /** Returns the next piece of a stream, or "" at its end. */
    String piece() throws IOException {
        String piece = new String(read(Integer.parseInt(line(), 16)), UTF_8);
        line();
        return piece;
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = read(1)[0]; next != '\n'; next = read(1)[0]) {
            line.append((char) next);
        }
        return line.toString().strip();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
