package io.raftd.transport;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.node.port.Input;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameException;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.wire.Hello;
import io.raftd.protocol.wire.Refused;
import io.raftd.text.LinkFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The two ends of a connection between nodes, for tests that carry its frames without Netty. */
public final class LinkEnds {
    private final PeerLink caller;
    private @Nullable InboundLink accepted;

    public LinkEnds(PeerLink caller) {
        this.caller = caller;
    }

    /** Tells the caller that it is connected, and returns its first frame. */
    public Hello connected() {
        caller.accepted();
        return caller.hello();
    }

    public void refused() {
        caller.nobodyListens("Connection refused");
    }

    public void timedOut() {
        caller.failed("connection timed out");
    }

    public void reset() {
        caller.ended(LinkFailure.OTHER, "the connection was closed");
    }

    /** Returns the answer of the called node. */
    public Frame greet(PeerLinks called, Hello hello) {
        try {
            called.local.checkTarget(hello);
            if (!hello.getCluster().isEmpty() && called.local.cluster() == null) {
                throw HandshakeInfo.mismatch(
                        hello.getTargetNode() + " does not belong to a cluster yet");
            }
            if (hello.getPurpose() != Hello.Purpose.CLIENT) {
                accepted = called.accept(hello);
            }
            return Frame.of(
                    FrameKind.WELCOME, 0, called.local.welcome().toByteArray(), Frame.EMPTY);
        } catch (FrameException e) {
            return refusal(e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Gives a frame to the called node, which makes an input of it or answers it. */
    public void deliver(Frame frame, Consumer<Input> inbox, Consumer<Frame> answer) {
        InboundLink link = requireNonNull(accepted);
        try {
            if (FrameBuffers.isKeepalive(frame)) {
                link.checkMembership();
                answer.accept(frame);
            } else {
                inbox.accept(link.input(frame));
            }
        } catch (FrameException e) {
            assertThat(e.code()).as(e.getMessage()).isEqualTo(ErrorCode.REMOVED);
            answer.accept(refusal(e));
        }
    }

    /** Gives a frame to the caller. */
    public void answer(Frame frame) {
        try {
            caller.received(frame);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void close(PeerLinks called) {
        if (accepted != null) {
            called.ended(accepted);
        }
    }

    private static Frame refusal(FrameException cause) {
        Refused refused = Refused.newBuilder()
                .setCode(cause.code().number())
                .setMessage(cause.getMessage())
                .build();
        return Frame.of(FrameKind.REFUSED, 0, refused.toByteArray(), Frame.EMPTY);
    }
}
