package io.raftd.client;

import io.raftd.protocol.Endpoint;
import io.raftd.protocol.FramePrefix;
import io.raftd.text.Step;
import io.raftd.tls.Certificates;
import io.raftd.tls.TlsCredentials;
import io.raftd.tls.TlsException;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/**
 * A non-blocking TLS connection to a node, on top of another stream. No data is sent before the
 * node's certificate is verified. Between calls, every buffer is in write mode: its data lies
 * before its position.
 */
final class TlsStream implements ByteStream {
    /** An upper bound for the size of one TLS record. */
    private static final int RECORD = 17 << 10;

    private final ByteStream tcp;
    private final Endpoint endpoint;
    private final TlsCredentials credentials;
    private final SSLEngine engine;
    private final ByteBuffer received = ByteBuffer.allocate(4 * RECORD);
    private final ByteBuffer decrypted = ByteBuffer.allocate(RECORD);
    private final ByteBuffer unsent = ByteBuffer.allocate(4 * RECORD);
    private boolean started;
    private boolean ended;

    private TlsStream(ByteStream tcp, Endpoint endpoint, TlsCredentials credentials) {
        this.tcp = tcp;
        this.endpoint = endpoint;
        this.credentials = credentials;
        engine = credentials.newClientEngine(endpoint.host(), TlsCredentials.ALPN);
    }

    /**
     * Adds TLS to streams. It rereads the certificate files for each new connection, so that a
     * running client picks up a renewed certificate.
     */
    static final class Layer {
        private TlsCredentials credentials;

        Layer(TlsCredentials initial) {
            credentials = initial;
        }

        ByteStream over(ByteStream carrier, Endpoint endpoint) {
            credentials = newestUsable(credentials);
            return new TlsStream(carrier, endpoint, credentials);
        }
    }

    private static TlsCredentials newestUsable(TlsCredentials current) {
        try {
            return current.reload();
        } catch (TlsException halfCopied) {
            return current;
        }
    }

    @Override
    public boolean connect() throws IOException {
        if (!started) {
            if (!tcp.connect()) {
                return false;
            }
            engine.beginHandshake();
            started = true;
        }
        try {
            return handshake();
        } catch (SSLException e) {
            TlsException refusal = explain(e);
            sendAlert(refusal);
            throw refusal;
        }
    }

    private boolean handshake() throws IOException {
        while (engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
            if (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
                encrypt(ByteBuffer.allocate(0));
            } else if (!decrypt()) {
                flush();
                if (receive()) {
                    checkNotPlain();
                } else if (ended) {
                    throw new EOFException("connection closed during the TLS handshake");
                } else {
                    return false;
                }
            }
        }
        Certificates.checkNode(
                (X509Certificate) engine.getSession().getPeerCertificates()[0],
                null,
                endpoint.host());
        return true;
    }

    private void checkNotPlain() throws TlsException {
        if (FramePrefix.canStartWith(received.get(0))) {
            String unused = credentials.chain().isEmpty()
                    ? ""
                    : ", but this client has the certificate '"
                            + Certificates.shorten(
                                    Certificates.name(credentials.chain().getFirst()))
                            + "'";
            throw new TlsException(
                    "the node at " + endpoint + " does not use TLS" + unused,
                    "start raftd with --tls DIR, or run raftctl with --tls off");
        }
    }

    private TlsException explain(SSLException failure) {
        TlsException rejected = TlsException.within(failure);
        return rejected != null
                ? rejected
                : new TlsException(
                        "the TLS handshake with " + endpoint + " failed: " + failure.getMessage(),
                        Step.run("tls", "show", endpoint));
    }

    /** Sends the alert that the engine has queued, so that the node can log the failure too. */
    private void sendAlert(TlsException refusal) {
        try {
            int produced;
            do {
                produced = engine.wrap(ByteBuffer.allocate(0), unsent).bytesProduced();
            } while (produced > 0);
            flush();
        } catch (IOException e) {
            refusal.addSuppressed(e);
        }
    }

    @Override
    public int read(ByteBuffer to) throws IOException {
        int start = to.position();
        boolean socketMayHaveMore = true;
        try {
            while (to.hasRemaining()) {
                if (decrypted.position() > 0) {
                    int count = Math.min(decrypted.position(), to.remaining());
                    to.put(decrypted.array(), 0, count);
                    decrypted.flip().position(count).compact();
                } else if (!decrypt()) {
                    if (!socketMayHaveMore || !receive()) {
                        break;
                    }
                    socketMayHaveMore = !received.hasRemaining();
                }
            }
        } catch (SSLHandshakeException e) {
            // In TLS 1.3 the node checks the client's key after the client has finished its part of
            // the handshake. A wrong key therefore fails here, at the first read.
            credentials.checkKey();
            throw explain(e);
        }
        return to.position() == start && ended ? -1 : to.position() - start;
    }

    /** Reads from the socket. Returns whether any bytes arrived. */
    private boolean receive() throws IOException {
        int count = tcp.read(received);
        ended |= count < 0;
        return count > 0;
    }

    /** Decrypts one record. Returns false if no complete record has arrived. */
    private boolean decrypt() throws SSLException {
        if (received.position() == 0) {
            return false;
        }
        SSLEngineResult result = engine.unwrap(received.flip(), decrypted);
        received.compact();
        if (result.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
            for (Runnable task = engine.getDelegatedTask();
                    task != null;
                    task = engine.getDelegatedTask()) {
                task.run();
            }
        } else if (result.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
            engine.wrap(ByteBuffer.allocate(0), unsent);
        }
        ended |=
                result.getStatus() == Status.CLOSED || result.getStatus() == Status.BUFFER_OVERFLOW;
        return result.getStatus() == Status.OK && result.bytesConsumed() > 0;
    }

    private void encrypt(ByteBuffer from) throws IOException {
        if (engine.wrap(from, unsent).getStatus() != Status.OK) {
            throw new EOFException("connection closed by the node");
        }
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        int start = from.position();
        do {
            // Keep space for one record, so that the SSLEngine can always answer a TLS key update.
            while (from.hasRemaining() && unsent.remaining() >= 2 * RECORD) {
                encrypt(from);
            }
            flush();
        } while (from.hasRemaining() && unsent.position() == 0);
        return from.position() - start;
    }

    @Override
    public void flush() throws IOException {
        if (unsent.position() > 0) {
            tcp.write(unsent.flip());
            unsent.compact();
        } else {
            tcp.flush();
        }
    }

    /**
     * Closes the connection without sending TLS's close_notify alert. The node does not need that
     * alert to detect truncated data, because every frame carries its length.
     */
    @Override
    public void close() throws IOException {
        tcp.close();
    }
}
