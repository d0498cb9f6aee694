package io.raftd.transport;

import com.google.protobuf.InvalidProtocolBufferException;
import io.netty.buffer.ByteBuf;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.FramePrefix;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.Snapshot;
import io.raftd.raft.model.TransferCause;
import io.raftd.raft.model.VoteReason;
import io.raftd.trace.AcknowledgementTimer;
import io.raftd.trace.FollowerTimes;
import io.raftd.transport.wire.AppendEntries;
import io.raftd.transport.wire.AppendRejected;
import io.raftd.transport.wire.AppendReply;
import io.raftd.transport.wire.Cause;
import io.raftd.transport.wire.InstallReply;
import io.raftd.transport.wire.InstallSnapshot;
import io.raftd.transport.wire.LogEnd;
import io.raftd.transport.wire.LogLost;
import io.raftd.transport.wire.PeerMessage;
import io.raftd.transport.wire.PreVote;
import io.raftd.transport.wire.PreVoteReply;
import io.raftd.transport.wire.ReadIndexReply;
import io.raftd.transport.wire.ReadIndexRequest;
import io.raftd.transport.wire.RequestVote;
import io.raftd.transport.wire.TimeoutNow;
import io.raftd.transport.wire.VoteReply;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts Raft messages to and from frames of kind MESSAGE. A frame's header is a
 * {@link PeerMessage}. Its body holds either a snapshot chunk or log entries. Entries are encoded
 * exactly as on disk.
 */
final class MessageCodec {
    private MessageCodec() {}

    /** An encoded message. Its body is copied only once, directly into the output buffer. */
    record Encoded(byte[] header, List<Entry> entries, byte[] chunk, int bodyLength) {
        int length() {
            return FramePrefix.BYTES + header.length + bodyLength;
        }

        void write(ByteBuf out) {
            FrameBuffers.write(
                    out, new FramePrefix(FrameKind.MESSAGE, header.length, bodyLength, 0));
            out.writeBytes(header);
            for (Entry e : entries) {
                out.writeBytes(e.buffer(), e.offset(), e.length());
            }
            out.writeBytes(chunk);
        }
    }

    static Encoded encode(Message message) {
        byte[] header = header(message).toByteArray();
        List<Entry> entries =
                message instanceof Message.AppendEntries append ? append.entries() : List.of();
        byte[] chunk = message instanceof Message.InstallSnapshot m ? m.bytes() : Frame.EMPTY;
        int bodyLength = chunk.length;
        for (Entry e : entries) {
            bodyLength += e.length();
        }
        return new Encoded(header, entries, chunk, bodyLength);
    }

    /**
     * Encodes a follower's acknowledgement, and adds measurements of how long the follower took to
     * store the entries.
     */
    static Encoded encode(Message.AppendReply reply, FollowerTimes times) {
        AppendReply.Builder timed = toWire(reply)
                .setTimedIndex(times.index())
                .setQueueUs(times.queueUs())
                .setFsyncUs(times.fsyncUs())
                .setReplyUs(times.replyUs());
        PeerMessage wire = PeerMessage.newBuilder()
                .setTerm(reply.term())
                .setAppendReply(timed)
                .build();
        return new Encoded(wire.toByteArray(), List.of(), Frame.EMPTY, 0);
    }

    private static AppendEntries.Builder toWire(Message.AppendEntries m) {
        AppendEntries.Builder append = AppendEntries.newBuilder()
                .setPrevIndex(m.prevIndex())
                .setPrevTerm(m.prevTerm())
                .setCommit(m.commit())
                .setRound(m.round())
                .setClusterTimeMs(m.clusterTimeMs())
                .setAcknowledged(m.acknowledged());
        if (m.previousCrc() != null && m.entries().isEmpty()) {
            append.setPrevChecksum(m.previousCrc());
        }
        return append;
    }

    private static AppendReply.Builder toWire(Message.AppendReply m) {
        AppendReply.Builder reply =
                AppendReply.newBuilder().setMatch(m.match()).setRound(m.round());
        reply.setFull(m.full());
        if (m.priority() != Message.AppendReply.DEFAULT_PRIORITY) {
            reply.setPriority(m.priority());
        }
        return reply;
    }

    private static Cause toWire(TransferCause cause) {
        return switch (cause) {
            case OTHER -> Cause.OTHER;
            case REQUESTED -> Cause.REQUESTED;
            case PRIORITY -> Cause.PRIORITY;
        };
    }

    private static TransferCause cause(Cause wire) {
        return switch (wire) {
            case OTHER, UNRECOGNIZED -> TransferCause.OTHER;
            case REQUESTED -> TransferCause.REQUESTED;
            case PRIORITY -> TransferCause.PRIORITY;
        };
    }

    private static @Nullable FollowerTimes times(AppendReply m) {
        return m.getTimedIndex() == 0
                ? null
                : new FollowerTimes(
                        m.getTimedIndex(), m.getQueueUs(), m.getFsyncUs(), m.getReplyUs());
    }

    /**
     * Decodes and validates a frame. The decoded entries share the byte array of the frame's body.
     *
     * @throws IllegalArgumentException if the frame is invalid
     */
    static Message decode(Frame frame, ReplicaId from, ReplicaId to) {
        return decode(frame, from, to, AcknowledgementTimer.NONE);
    }

    /**
     * Decodes a frame. If the message is an acknowledgement, also passes the message and the
     * follower's time measurements to {@code timer}.
     */
    static Message decode(Frame frame, ReplicaId from, ReplicaId to, AcknowledgementTimer timer) {
        try {
            PeerMessage wire = PeerMessage.parseFrom(frame.header());
            boolean mayHaveBody = wire.getKindCase() == PeerMessage.KindCase.APPEND_ENTRIES
                    || wire.getKindCase() == PeerMessage.KindCase.INSTALL_SNAPSHOT;
            if (!mayHaveBody && frame.body().length > 0) {
                throw new IllegalArgumentException(wire.getKindCase() + " must not have a body");
            }
            Message message = new FromWire(from, to, number("term", wire.getTerm()))
                    .message(wire, frame.body());
            if (message instanceof Message.AppendReply reply) {
                timer.received(reply, times(wire.getAppendReply()));
            }
            return message;
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("message header: " + e.getMessage(), e);
        }
    }

    static long number(String name, long value) {
        if (value < 0) {
            throw new IllegalArgumentException(
                    name + " " + Long.toUnsignedString(value) + " is too large");
        }
        return value;
    }

    private static PeerMessage header(Message message) {
        PeerMessage.Builder wire = PeerMessage.newBuilder().setTerm(message.term());
        PeerMessage.Builder complete = switch (message) {
            case Message.AppendEntries m -> wire.setAppendEntries(toWire(m));
            case Message.AppendReply m -> wire.setAppendReply(toWire(m));
            case Message.AppendRejected m ->
                wire.setAppendRejected(AppendRejected.newBuilder()
                        .setPrevIndex(m.prevIndex())
                        .setHintIndex(m.hintIndex())
                        .setHintTerm(m.hintTerm())
                        .setRound(m.round())
                        .setRebuilding(m.rebuilding()));
            case Message.ReadIndexRequest m ->
                wire.setReadIndexRequest(ReadIndexRequest.newBuilder().setContext(m.context()));
            case Message.ReadIndexReply m -> {
                ReadIndexReply.Builder reply = ReadIndexReply.newBuilder().setContext(m.context());
                yield wire.setReadIndexReply(m.index() == null ? reply : reply.setIndex(m.index()));
            }
            case Message.PreVote m ->
                wire.setPreVote(
                        PreVote.newBuilder().setLastIndex(m.lastIndex()).setLastTerm(m.lastTerm()));
            case Message.PreVoteReply m ->
                wire.setPreVoteReply(PreVoteReply.newBuilder()
                        .setCampaign(m.campaign())
                        .setReason(m.reason().code()));
            case Message.RequestVote m ->
                wire.setRequestVote(RequestVote.newBuilder()
                        .setLastIndex(m.lastIndex())
                        .setLastTerm(m.lastTerm())
                        .setTransfer(m.transfer())
                        .setCause(toWire(m.cause())));
            case Message.VoteReply m ->
                wire.setVoteReply(VoteReply.newBuilder().setReason(m.reason().code()));
            case Message.TimeoutNow m ->
                wire.setTimeoutNow(TimeoutNow.newBuilder().setCause(toWire(m.cause())));
            case Message.InstallSnapshot m ->
                wire.setInstallSnapshot(SnapshotCodec.encode(m.snapshot())
                        .setOffset(m.offset())
                        .setSent(m.sent())
                        .setPriorDigest(m.priorDigest()));
            case Message.InstallReply m ->
                wire.setInstallReply(InstallReply.newBuilder()
                        .setIndex(m.index())
                        .setSnapshotTerm(m.snapshotTerm())
                        .setOffset(m.offset())
                        .setSent(m.sent())
                        .setComplete(m.complete()));
            case Message.SnapshotOffer m ->
                wire.setInstallReply(InstallReply.newBuilder()
                        .setSent(0)
                        .setOffer(SnapshotCodec.encode(m.snapshot())));
            case Message.LogLost m -> wire.setLogLost(LogLost.newBuilder().setNonce(m.nonce()));
            case Message.LogEnd m ->
                wire.setLogEnd(LogEnd.newBuilder().setNonce(m.nonce()).setLastIndex(m.lastIndex()));
        };
        return complete.build();
    }

    private record FromWire(ReplicaId from, ReplicaId to, long term) {
        Message message(PeerMessage wire, byte[] body) {
            return switch (wire.getKindCase()) {
                case PRE_VOTE -> preVote(wire.getPreVote());
                case PRE_VOTE_REPLY -> preVoteReply(wire.getPreVoteReply());
                case REQUEST_VOTE -> requestVote(wire.getRequestVote());
                case VOTE_REPLY -> voteReply(wire.getVoteReply());
                case APPEND_ENTRIES -> appendEntries(wire.getAppendEntries(), body);
                case APPEND_REPLY -> appendReply(wire.getAppendReply());
                case APPEND_REJECTED -> appendRejected(wire.getAppendRejected());
                case INSTALL_SNAPSHOT -> installSnapshot(wire.getInstallSnapshot(), body);
                case INSTALL_REPLY -> installReply(wire.getInstallReply());
                case TIMEOUT_NOW ->
                    new Message.TimeoutNow(
                            from, to, term, cause(wire.getTimeoutNow().getCause()));
                case READ_INDEX_REQUEST -> readIndexRequest(wire.getReadIndexRequest());
                case READ_INDEX_REPLY -> readIndexReply(wire.getReadIndexReply());
                case LOG_LOST ->
                    new Message.LogLost(
                            from, to, term, number("nonce", wire.getLogLost().getNonce()));
                case LOG_END -> logEnd(wire.getLogEnd());
                case KIND_NOT_SET ->
                    throw new IllegalArgumentException(
                            "this release does not support this kind of message");
            };
        }

        private Message preVote(PreVote m) {
            long lastIndex = number("last index", m.getLastIndex());
            return new Message.PreVote(
                    from, to, term, lastIndex, number("last term", m.getLastTerm()));
        }

        private Message preVoteReply(PreVoteReply m) {
            long campaign = number("campaign", m.getCampaign());
            return new Message.PreVoteReply(from, to, term, campaign, VoteReason.of(m.getReason()));
        }

        private Message requestVote(RequestVote m) {
            long lastIndex = number("last index", m.getLastIndex());
            long lastTerm = number("last term", m.getLastTerm());
            return new Message.RequestVote(
                    from, to, term, lastIndex, lastTerm, m.getTransfer(), cause(m.getCause()));
        }

        private Message voteReply(VoteReply m) {
            return new Message.VoteReply(from, to, term, VoteReason.of(m.getReason()));
        }

        private Message appendEntries(AppendEntries m, byte[] body) {
            long prevIndex = number("previous index", m.getPrevIndex());
            long prevTerm = number("previous term", m.getPrevTerm());
            long commit = number("commit index", m.getCommit());
            long round = number("round", m.getRound());
            long time = number("cluster time", m.getClusterTimeMs());
            long acknowledged = number("acknowledged index", m.getAcknowledged());
            List<Entry> entries = entries(body, prevIndex, prevTerm);
            return new Message.AppendEntries(
                    from,
                    to,
                    term,
                    prevIndex,
                    prevTerm,
                    commit,
                    round,
                    time,
                    acknowledged,
                    m.hasPrevChecksum() ? m.getPrevChecksum() : null,
                    entries);
        }

        /**
         * Decodes the entries and checks that they continue from {@code prevIndex}. Indexes must be
         * consecutive, and each entry must carry the checksum of its predecessor. Terms must
         * neither decrease nor exceed the message's term.
         */
        private List<Entry> entries(byte[] body, long prevIndex, long prevTerm) {
            List<Entry> entries = new ArrayList<>();
            @Nullable Entry previous = null;
            long lastTerm = prevTerm;
            for (int at = 0; at < body.length; ) {
                Entry e = RecordCodec.at(body, at);
                long expected = prevIndex + 1 + entries.size();
                if (e.index() != expected) {
                    throw new IllegalArgumentException(
                            "found entry " + e.index() + " instead of entry " + expected);
                }
                if (e.term() < lastTerm || e.term() > term) {
                    throw new IllegalArgumentException("entry " + e.index() + " has term "
                            + e.term() + ", but the term must be between " + lastTerm + " and "
                            + term);
                }
                if (previous != null && e.previousCrc() != previous.crc()) {
                    throw new IllegalArgumentException(
                            "entry %d expects its predecessor's checksum to be %08x, not %08x"
                                    .formatted(e.index(), e.previousCrc(), previous.crc()));
                }
                entries.add(e);
                previous = e;
                lastTerm = e.term();
                at += e.length();
            }
            return entries;
        }

        private Message appendReply(AppendReply m) {
            long match = number("match index", m.getMatch());
            int priority = m.hasPriority() ? m.getPriority() : Message.AppendReply.DEFAULT_PRIORITY;
            return new Message.AppendReply(
                    from, to, term, match, number("round", m.getRound()), m.getFull(), priority);
        }

        private Message appendRejected(AppendRejected m) {
            long prevIndex = number("previous index", m.getPrevIndex());
            long hintIndex = number("hint index", m.getHintIndex());
            long hintTerm = number("hint term", m.getHintTerm());
            long round = number("round", m.getRound());
            return new Message.AppendRejected(
                    from, to, term, prevIndex, hintIndex, hintTerm, round, m.getRebuilding());
        }

        /**
         * Checks that the chunk lies within the snapshot, and that the snapshot's term does not
         * exceed the message's term.
         */
        private Message installSnapshot(InstallSnapshot m, byte[] body) {
            Snapshot snapshot = SnapshotCodec.decode(m);
            long offset = number("offset", m.getOffset());
            boolean isHistory = offset >= snapshot.bytes() && snapshot.isFollowedByHistory();
            if (!isHistory && offset > snapshot.bytes() - body.length) {
                throw new IllegalArgumentException("a chunk of " + body.length + " bytes at offset "
                        + offset + " does not fit into a snapshot of " + snapshot.bytes()
                        + " bytes");
            }
            if (snapshot.term() > term) {
                throw new IllegalArgumentException(
                        "the term of " + snapshot + " exceeds the message's term " + term);
            }
            long sent = number("sent", m.getSent());
            return new Message.InstallSnapshot(
                    from, to, term, snapshot, offset, body, sent, m.getPriorDigest());
        }

        private Message installReply(InstallReply m) {
            if (m.hasOffer()) {
                return new Message.SnapshotOffer(
                        from, to, term, SnapshotCodec.decode(m.getOffer()));
            }
            long index = number("index", m.getIndex());
            long snapshotTerm = number("snapshot term", m.getSnapshotTerm());
            long offset = number("offset", m.getOffset());
            long sent = number("sent", m.getSent());
            return new Message.InstallReply(
                    from, to, term, index, snapshotTerm, offset, sent, m.getComplete());
        }

        private Message logEnd(LogEnd m) {
            long nonce = number("nonce", m.getNonce());
            return new Message.LogEnd(
                    from, to, term, nonce, number("last index", m.getLastIndex()));
        }

        private Message readIndexRequest(ReadIndexRequest m) {
            return new Message.ReadIndexRequest(from, to, term, number("context", m.getContext()));
        }

        private Message readIndexReply(ReadIndexReply m) {
            @Nullable Long index = m.hasIndex() ? (Long) number("read index", m.getIndex()) : null;
            return new Message.ReadIndexReply(
                    from, to, term, number("context", m.getContext()), index);
        }
    }
}
