package io.raftd.sim;

import static io.raftd.sim.SimPlan.MILLISECOND;
import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.protobuf.ByteString;
import io.raftd.etcd.ForwardingFixture;
import io.raftd.node.port.Input;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.Reply;
import io.raftd.node.port.StateMachine.Result;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.server.LocalRequests;
import io.raftd.transport.ForwardingLink;
import java.util.HashSet;
import java.util.Set;

/**
 * A follower that forwards writes to the leader, as it does for etcd's clients. Its queues and
 * windows are the real ones. The sockets and the leader's end of them are models, and a request
 * carries its encoded command in place of a key.
 */
final class SimForwarding {
    private static final long DELAY = MILLISECOND / 4;
    private static final Result DONE = new Result() {};
    private static final Refusal DROPPED = new Refusal(Refusal.Reason.BUSY, "not written");

    private final EventQueue events;
    private final SimNode leader;
    private final int bytesPerSecond;
    private final ForwardingFixture follower;

    SimForwarding(EventQueue events, SimNode leader, int bytesPerSecond) {
        this.events = events;
        this.leader = leader;
        this.bytesPerSecond = bytesPerSecond;
        follower = new ForwardingFixture(Socket::new, events::now);
        tick();
    }

    private void tick() {
        follower.tick(requireNonNull(leader.process()).leastHorizon());
        events.after(SECOND / 10, this::tick);
    }

    void forward(long client, byte[] command, Reply<Result> reply) {
        long start = events.now();
        Request.Builder request = Request.newBuilder();
        request.getPutBuilder().setKey(ByteString.copyFrom(command));
        follower.send(client, request.build(), new LocalRequests.Receiver() {
            @Override
            public void receive(Response response, byte[] body) {
                if (response.getCode() == ErrorCode.OK.number()) {
                    reply.done(DONE);
                } else {
                    reply.refused(DROPPED);
                }
            }

            @Override
            public boolean isWanted() {
                return !reply.isAbandoned();
            }

            @Override
            public long waitedNs() {
                return events.now() - start;
            }
        });
    }

    /** A connection to the leader, which carries one request after the other. */
    private final class Socket implements ForwardingLink {
        private final Receiver sender;
        private final Set<Long> withdrawn = new HashSet<>();
        private long busyUntil;

        Socket(Receiver sender) {
            this.sender = sender;
            showLife();
        }

        /** Stands for the interim responses that a leader sends while writes wait. */
        private void showLife() {
            events.after(SECOND, () -> {
                answer(0, ErrorCode.OK);
                showLife();
            });
        }

        @Override
        public void request(Frame frame) {
            busyUntil = Math.max(busyUntil, events.now())
                    + frame.header().length * SECOND / bytesPerSecond;
            Request request = assertDoesNotThrow(() -> Request.parseFrom(frame.header()));
            events.at(busyUntil + DELAY, () -> arrive(frame.id(), request));
        }

        private void arrive(long id, Request request) {
            if (request.hasWithdraw()) {
                withdrawn.add(request.getWithdraw());
                return;
            }
            leader.offer(new Input.Propose(
                    request.getPut().getKey().toByteArray(),
                    0,
                    request.getForwarded().getClient(),
                    request.getForwarded().getWaitedMs() * MILLISECOND,
                    new Reply<>() {
                        @Override
                        public void done(Result result) {
                            answer(id, ErrorCode.OK);
                        }

                        @Override
                        public void refused(Refusal refusal) {
                            answer(id, ErrorCode.BUSY);
                        }

                        @Override
                        public boolean isAbandoned() {
                            return withdrawn.contains(id);
                        }
                    }));
        }

        private void answer(long id, ErrorCode code) {
            byte[] response =
                    Response.newBuilder().setCode(code.number()).build().toByteArray();
            Frame frame = Frame.of(FrameKind.RESPONSE, id, response, Frame.EMPTY);
            events.after(DELAY, () -> assertDoesNotThrow(() -> sender.received(frame)));
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
