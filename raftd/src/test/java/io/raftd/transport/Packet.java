package io.raftd.transport;

import io.raftd.node.port.BootstrapMessage;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Message;

import java.util.function.Supplier;
import java.util.zip.CRC32C;

/**
 * A message between nodes, encoded as on the wire, for tests without a real network. The receiver
 * decodes a separate copy and shares no buffers with the sender.
 *
 * @param <M> the message type
 */
public final class Packet<M> {
    private final Frame frame;
    private final Supplier<M> opened;

    private Packet(Frame frame, Supplier<M> opened) {
        this.frame = frame;
        this.opened = opened;
    }

    public static Packet<Message> of(Message message) {
        MessageCodec.Encoded encoded = MessageCodec.encode(message);
        byte[] body = new byte[encoded.bodyLength()];
        int at = 0;
        for (Entry entry : encoded.entries()) {
            System.arraycopy(entry.buffer(), entry.offset(), body, at, entry.length());
            at += entry.length();
        }
        System.arraycopy(encoded.chunk(), 0, body, at, encoded.chunk().length);
        Frame frame = Frame.of(FrameKind.MESSAGE, 0, encoded.header(), body);
        return new Packet<>(frame, () -> MessageCodec.decode(frame, message.from(), message.to()));
    }

    public static Packet<BootstrapMessage> of(BootstrapMessage message) {
        Frame frame = BootstrapCodec.encode(message);
        return new Packet<>(
                frame, () -> BootstrapCodec.decode(frame, message.from(), message.address()));
    }

    public Frame frame() {
        return frame;
    }

    /** Decodes the message. */
    public M open() {
        return opened.get();
    }

    /** Returns the size of the frame on the wire. */
    public int bytes() {
        return FrameBuffers.length(frame);
    }

    /** Returns a checksum of the header and the body. */
    public long checksum() {
        CRC32C crc = new CRC32C();
        crc.update(frame.header(), 0, frame.header().length);
        crc.update(frame.body(), 0, frame.body().length);
        return crc.getValue();
    }
}
