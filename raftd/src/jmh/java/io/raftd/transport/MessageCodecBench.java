package io.raftd.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameException;
import io.raftd.protocol.FrameLimits;
import io.raftd.raft.Batches;
import io.raftd.raft.EntryChain;
import io.raftd.raft.ThreeVoters;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.Message.AppendEntries;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures encoding and decoding an AppendEntries message that has 64 entries with 256-byte
 * payloads.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class MessageCodecBench {
    private static final int ENTRIES = 64;

    private AppendEntries message;
    private Frame frame;
    private ByteBuf out;

    @Setup
    public void encodeOnce() throws FrameException {
        message = new AppendEntries(
                ThreeVoters.N1,
                ThreeVoters.N2,
                1,
                ThreeVoters.GENESIS.index(),
                ThreeVoters.GENESIS.term(),
                ThreeVoters.GENESIS.index(),
                0,
                0,
                0,
                null,
                new EntryChain().add(Batches.command(), ENTRIES));
        out = PooledByteBufAllocator.DEFAULT.directBuffer(64 << 10);
        frame = Objects.requireNonNull(Frame.decode(encode().nioBuffer(), FrameLimits.PEER));
        if (!decode().equals(message)) {
            throw new IllegalStateException("decoded: " + decode());
        }
    }

    /**
     * Measures writing the message to a buffer. The entries are already encoded, so they are only
     * copied.
     */
    @Benchmark
    public ByteBuf encode() {
        MessageCodec.Encoded encoded = MessageCodec.encode(message);
        out.clear();
        encoded.write(out);
        return out;
    }

    /** Measures decoding the message, including the verification of each entry's checksum. */
    @Benchmark
    public Message decode() {
        return MessageCodec.decode(frame, ThreeVoters.N1, ThreeVoters.N2);
    }

    @TearDown
    public void release() {
        out.release();
    }
}
