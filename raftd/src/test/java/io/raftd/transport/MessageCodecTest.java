package io.raftd.transport;

import static io.raftd.raft.PlainMessages.appendEntries;
import static io.raftd.raft.PlainMessages.appendReply;
import static io.raftd.raft.PlainMessages.requestVote;
import static io.raftd.raft.PlainMessages.timeoutNow;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.raftd.acceptance.Case;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameException;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FrameLimits;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.SnapshotPoint;
import io.raftd.raft.model.TransferCause;
import io.raftd.raft.model.VoteReason;
import io.raftd.transport.wire.PeerMessage;
import io.raftd.transport.wire.TimeoutNow;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that Raft messages survive encoding, and that corrupt or invalid frames are rejected. */
class MessageCodecTest {
    private static final ReplicaId A = SampleMessages.N1;
    private static final ReplicaId B = SampleMessages.N2;

    static Stream<Message> messages() {
        return Stream.concat(
                Stream.of(
                        new Message.PreVote(A, B, 7, 12, 6),
                        new Message.PreVote(A, B, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE),
                        requestVote(A, B, 7, 12, 6, true),
                        requestVote(A, B, 1, 1, 0, false),
                        appendReply(A, B, 7, 12, 99),
                        new Message.AppendReply(A, B, 7, 12, 99, true, 0),
                        new Message.TimeoutNow(A, B, 7, TransferCause.PRIORITY),
                        new Message.RequestVote(A, B, 7, 12, 6, true, TransferCause.REQUESTED),
                        new Message.AppendReply(A, B, 7, 12, 99, true, 100),
                        new Message.AppendRejected(A, B, 7, 12, 11, 5, 99),
                        new Message.AppendRejected(A, B, 7, 12, 11, 5, 99, true),
                        new Message.SnapshotOffer(
                                A,
                                B,
                                7,
                                new Snapshot(
                                        new SnapshotPoint(
                                                12,
                                                6,
                                                -5,
                                                1000,
                                                2000,
                                                1,
                                                Configuration.of(List.of(new Member(A, "a:7001")))),
                                        500,
                                        "ab".repeat(32))),
                        new Message.LogLost(A, B, 7, 0x1122334455667788L),
                        new Message.LogEnd(A, B, 7, 0x1122334455667788L, 12),
                        timeoutNow(A, B, 7),
                        new Message.ReadIndexRequest(A, B, 7, 4),
                        new Message.ReadIndexReply(A, B, 7, 4, 120L),
                        new Message.ReadIndexReply(A, B, 7, 4, 0L),
                        new Message.ReadIndexReply(A, B, 7, 4, null),
                        appendEntries(A, B, 7, 12, 6, 11, 99, 5000, List.of())),
                Stream.of(VoteReason.values())
                        .flatMap(reason -> Stream.of(
                                new Message.PreVoteReply(A, B, 7, 8, reason),
                                new Message.VoteReply(A, B, 7, reason))));
    }

    @ParameterizedTest
    @MethodSource("messages")
    void roundTripsEveryMessage(Message message) throws FrameException {
        assertThat(MessageCodec.decode(frame(message), A, B)).isEqualTo(message);
    }

    @Test
    void roundTripsEntriesExactly() throws FrameException {
        List<Entry> entries = new ArrayList<>(SampleMessages.entries(13, 6, 3, 100));
        entries.add(SampleMessages.entry(16, 7, entries.get(2).crc(), new byte[0]));
        Message.AppendEntries sent = append(12, 6, entries);
        Message.AppendEntries got = (Message.AppendEntries) MessageCodec.decode(frame(sent), A, B);
        assertThat(got.entries())
                .hasSize(4)
                .usingElementComparator(MessageCodecTest::compare)
                .containsExactlyElementsOf(entries);
        assertThat(got).usingRecursiveComparison().ignoringFields("entries").isEqualTo(sent);
    }

    /** Checksums cover every bit of the body, so no corrupt entry reaches the Raft core. */
    @Case("S44")
    @Test
    void rejectsAnyBitFlipInBody() throws FrameException {
        Frame frame = frame(append(12, 6, SampleMessages.entries(13, 7, 2, 5)));
        for (int bit = 0; bit < frame.body().length * 8; bit++) {
            byte[] body = frame.body().clone();
            body[bit / 8] ^= (byte) (1 << bit % 8);
            assertBad(frame.header(), body);
        }
    }

    @Case("S44")
    @Test
    void rejectsTruncatedBody() throws FrameException {
        List<Entry> entries = SampleMessages.entries(13, 7, 2, 5);
        Frame frame = frame(append(12, 6, entries));
        for (int length = 1; length < frame.body().length; length++) {
            if (length != entries.get(0).length()) {
                assertBad(frame.header(), Arrays.copyOf(frame.body(), length));
            }
        }
    }

    @Test
    void shortenedHeadersAreRefusedOrHarmless() throws FrameException {
        for (Message message : messages().toList()) {
            Frame frame = frame(message);
            for (int length = 1; length < frame.header().length; length++) {
                byte[] header = Arrays.copyOf(frame.header(), length);
                try {
                    assertThat(MessageCodec.decode(frame(header, frame.body()), A, B)
                                    .from())
                            .isEqualTo(A);
                } catch (IllegalArgumentException expected) {
                    assertThat(expected).hasMessageMatching("(?s).+");
                }
            }
        }
    }

    @Test
    void rejectsEntriesWithWrongIndexTermOrChain() throws FrameException {
        List<Entry> three = SampleMessages.entries(13, 7, 3, 5);
        assertMisplaced("entry 13 instead of entry 12", append(7, 11, 6), three);
        assertMisplaced(
                "entry 15 instead of entry 14",
                append(7, 12, 6),
                List.of(three.get(0), three.get(2)));
        assertMisplaced(
                "entry 13 has term 7, but the term must be between 8 and 9",
                append(9, 12, 8),
                three);
        assertMisplaced(
                "entry 13 has term 7, but the term must be between 5 and 6",
                append(6, 12, 5),
                three);
        Entry other = SampleMessages.entry(14, 7, 1234, new byte[3]);
        assertMisplaced(
                "entry 14 expects its predecessor's checksum to be 000004d2",
                append(7, 12, 6),
                List.of(three.get(0), other));
        Entry back = SampleMessages.entry(14, 6, three.get(0).crc(), new byte[3]);
        assertMisplaced(
                "entry 14 has term 6, but the term must be between 7 and 7",
                append(7, 12, 6),
                List.of(three.get(0), back));
    }

    /** Puts the entries into a frame without validating them, and expects decoding to fail. */
    private static void assertMisplaced(
            String message, Message.AppendEntries without, List<Entry> entries)
            throws FrameException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        entries.forEach(e -> body.write(e.buffer(), e.offset(), e.length()));
        Frame frame = frame(frame(without).header(), body.toByteArray());
        assertThatThrownBy(() -> MessageCodec.decode(frame, A, B))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void numbersBeyond63BitsAndUnknownKindsAreRefused() {
        assertBad(PeerMessage.newBuilder().setTerm(-1), "term 18446744073709551615 is too large");
        assertBad(PeerMessage.newBuilder().setTerm(7), "does not support this kind");
        PeerMessage.Builder append = PeerMessage.newBuilder();
        append.getAppendEntriesBuilder().setCommit(Long.MIN_VALUE);
        assertBad(append, "commit index 9223372036854775808 is too large");
        PeerMessage.Builder reply = PeerMessage.newBuilder();
        reply.getVoteReplyBuilder().setReason(99);
        assertBad(reply, "vote reason 99 is not supported");
    }

    @Test
    void rejectsUnexpectedBody() {
        byte[] header = PeerMessage.newBuilder()
                .setTimeoutNow(TimeoutNow.getDefaultInstance())
                .build()
                .toByteArray();
        assertThatThrownBy(() -> MessageCodec.decode(frame(header, new byte[1]), A, B))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("TIMEOUT_NOW must not have a body");
    }

    private static void assertBad(byte[] header, byte[] body) {
        assertThatThrownBy(() -> MessageCodec.decode(frame(header, body), A, B))
                .isInstanceOf(IllegalArgumentException.class);
    }

    private static void assertBad(PeerMessage.Builder header, String message) {
        assertThatThrownBy(() ->
                        MessageCodec.decode(frame(header.build().toByteArray(), Frame.EMPTY), A, B))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    private static Message.AppendEntries append(
            long prevIndex, long prevTerm, List<Entry> entries) {
        return appendEntries(A, B, 7, prevIndex, prevTerm, 11, 99, 5000, entries);
    }

    private static Message.AppendEntries append(long term, long prevIndex, long prevTerm) {
        return appendEntries(A, B, term, prevIndex, prevTerm, 11, 99, 5000, List.of());
    }

    private static int compare(Entry a, Entry b) {
        return ByteBuffer.wrap(a.buffer(), a.offset(), a.length())
                .compareTo(ByteBuffer.wrap(b.buffer(), b.offset(), b.length()));
    }

    private static Frame frame(byte[] header, byte[] body) {
        return Frame.of(FrameKind.MESSAGE, 0, header, body);
    }

    /** Encodes a message and returns the frame as a receiver would read it. */
    private static Frame frame(Message message) throws FrameException {
        MessageCodec.Encoded encoded = MessageCodec.encode(message);
        ByteBuf wire = Unpooled.buffer();
        encoded.write(wire);
        assertThat(wire.readableBytes()).isEqualTo(encoded.length());
        return Objects.requireNonNull(Frame.decode(wire.nioBuffer(), FrameLimits.PEER));
    }
}
