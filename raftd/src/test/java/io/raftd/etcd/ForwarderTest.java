package io.raftd.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.google.protobuf.ByteString;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Response;
import io.raftd.server.LocalRequests;
import io.raftd.transport.ForwardingLink;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests into which lanes a follower puts the writes of its clients. */
class ForwarderTest {
    private final List<Link> links = new ArrayList<>();
    private final ForwardingFixture follower = new ForwardingFixture(Link::new, () -> 0);

    /** The numbers of the writes, in the order of their answers. */
    private final List<Integer> answered = new ArrayList<>();

    private final List<ErrorCode> codes = new ArrayList<>();
    private int writes;

    /** A lane's socket, whose requests the leader answers in their order. */
    private final class Link implements ForwardingLink {
        final Receiver owner;
        final Queue<Long> unanswered = new ArrayDeque<>();

        Link(Receiver owner) {
            this.owner = owner;
            links.add(this);
        }

        void answer() {
            Frame ok = Frame.of(FrameKind.RESPONSE, unanswered.remove(), Frame.EMPTY, Frame.EMPTY);
            assertDoesNotThrow(() -> owner.received(ok));
        }

        @Override
        public void request(Frame frame) {
            unanswered.add(frame.id());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void writesOfOneClientKeepTheirOrderHoweverTheLanesRace(long seed) {
        Random random = new Random(seed);
        while (answered.size() < 2000) {
            List<Link> busy =
                    links.stream().filter(link -> !link.unanswered.isEmpty()).toList();
            if (busy.isEmpty() || random.nextInt(5) < 2) {
                put(1, 1 << random.nextInt(18), () -> true);
            } else {
                busy.get(random.nextInt(busy.size())).answer();
            }
        }
        assertThat(links).hasSize(3);
        assertThat(answered).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void isQuietOnlyWhileNoLaneAwaitsTheLeader() {
        put(1, 100_000, () -> true);
        put(2, 10, () -> true);
        links.get(0).answer();
        assertThat(follower.isQuiet()).isFalse();
        links.get(1).answer();
        assertThat(follower.isQuiet()).isTrue();
        links.get(1).owner.disconnected();
        assertThat(follower.isQuiet()).isFalse();
    }

    @Test
    void smallWritePassesTheLargeOnesOfAnotherClient() {
        put(1, 100_000, () -> true);
        put(2, 10, () -> true);
        links.get(1).answer();
        assertThat(answered).containsExactly(1);
    }

    @Test
    void smallWritesReturnToTheirLaneWhenTheLargeOneIsAnswered() {
        put(1, 100_000, () -> true);
        for (int i = 0; i < 3; i++) {
            put(2, 1_000_000, () -> true);
        }
        put(1, 10, () -> true);
        put(1, 10, () -> true);
        links.get(0).answer();
        links.get(1).answer();
        links.get(1).answer();
        assertThat(answered).containsExactly(0, 4, 5);
    }

    @Test
    void mixedWritesNeedNoRoundTripForEachChangeOfSize() {
        for (int bytes : List.of(100_000, 10, 3000, 10)) {
            put(1, bytes, () -> true);
        }
        assertThat(links.get(0).unanswered).hasSize(4);

        put(2, 1_000_000, () -> true);
        for (int bytes : List.of(10, 100_000, 10, 100_000)) {
            put(1, bytes, () -> true);
        }
        for (int i = 0; i < 5; i++) {
            links.get(0).answer();
        }
        assertThat(links)
                .singleElement()
                .satisfies(link -> assertThat(link.unanswered).hasSize(4));
    }

    @Test
    void smallWriteDoesNotFollowAnAbandonedOneIntoItsLane() {
        boolean[] wanted = {true};
        put(1, 100_000, () -> wanted[0]);
        wanted[0] = false;
        put(1, 10, () -> true);
        links.get(0).answer();
        assertThat(links.get(0).unanswered).isEmpty();
        assertThat(links.get(1).unanswered).hasSize(1);
    }

    @Test
    void closingAnswersEveryWriteAndOpensNoLane() {
        put(1, 10, () -> true);
        for (int i = 0; i < 20_000; i++) {
            put(1, 3000, () -> true);
        }
        follower.close();
        assertThat(links).hasSize(1);
        assertThat(codes).hasSize(writes).startsWith(ErrorCode.UNKNOWN_OUTCOME);
        assertThat(codes.subList(1, writes)).containsOnly(ErrorCode.NO_LEADER);
    }

    private void put(long client, int bytes, BooleanSupplier wanted) {
        int number = writes++;
        Request.Builder put = Request.newBuilder();
        put.getPutBuilder().setKey(ByteString.copyFrom(new byte[bytes]));
        follower.send(client, put.build(), new LocalRequests.Receiver() {
            @Override
            public void receive(Response response, byte[] body) {
                answered.add(number);
                codes.add(ErrorCode.of(response.getCode()));
            }

            @Override
            public boolean isWanted() {
                return wanted.getAsBoolean();
            }
        });
    }
}
