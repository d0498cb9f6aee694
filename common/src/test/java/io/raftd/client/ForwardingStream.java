package io.raftd.client;

import java.io.IOException;
import java.nio.ByteBuffer;

/** A layer over another stream, for a test to override. It never claims to be on loopback. */
class ForwardingStream implements ByteStream {
    private final ByteStream inner;

    ForwardingStream(ByteStream inner) {
        this.inner = inner;
    }

    @Override
    public boolean connect() throws IOException {
        return inner.connect();
    }

    @Override
    public int read(ByteBuffer to) throws IOException {
        return inner.read(to);
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        return inner.write(from);
    }

    @Override
    public void close() throws IOException {
        inner.close();
    }
}
