package io.raftd.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.raftd.node.port.BootstrapMessage;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.protocol.Frame;
import io.raftd.protocol.FrameKind;
import io.raftd.protocol.Uuids;
import io.raftd.raft.model.Entry;
import io.raftd.text.Advice;
import io.raftd.transport.wire.BootstrapHeader;
import io.raftd.transport.wire.Replica;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests that bootstrap messages survive encoding, and that invalid frames are rejected. */
class BootstrapCodecTest {
    private static final String ADDRESS = "127.0.0.1:7001";

    @Test
    void roundTripsGreetings() {
        BootstrapMessage empty = new BootstrapMessage.Greeting(
                SampleMessages.N1,
                ADDRESS,
                null,
                List.of("n1=a:1", "n2=b:2"),
                List.of(SampleMessages.N1, SampleMessages.N2));
        BootstrapMessage member = new BootstrapMessage.Greeting(
                SampleMessages.N1, ADDRESS, SampleMessages.CLUSTER, List.of(), List.of());
        assertThat(decoded(BootstrapCodec.encode(empty))).isEqualTo(empty);
        assertThat(decoded(BootstrapCodec.encode(member))).isEqualTo(member);
    }

    @Test
    void roundTripsFirstEntryExactly() {
        Entry genesis = SampleMessages.genesis();
        Frame frame = BootstrapCodec.encode(new BootstrapMessage.Bootstrapped(
                SampleMessages.N1, ADDRESS, SampleMessages.CLUSTER, genesis));
        BootstrapMessage.Bootstrapped bootstrapped = (BootstrapMessage.Bootstrapped) decoded(frame);
        assertThat(bootstrapped.cluster()).isEqualTo(SampleMessages.CLUSTER);
        assertThat(Arrays.copyOfRange(
                        bootstrapped.genesis().buffer(),
                        bootstrapped.genesis().offset(),
                        genesis.length()))
                .isEqualTo(Arrays.copyOfRange(genesis.buffer(), 0, genesis.length()));
    }

    @Test
    void aFirstEntryOfAnotherClusterIsRefused() {
        assertBad(
                BootstrapCodec.encode(new BootstrapMessage.Bootstrapped(
                        SampleMessages.N1, ADDRESS, new UUID(9, 9), SampleMessages.genesis())),
                "not the first log entry of cluster");
        assertBad(
                BootstrapCodec.encode(new BootstrapMessage.Bootstrapped(
                        SampleMessages.N1,
                        ADDRESS,
                        SampleMessages.CLUSTER,
                        SampleMessages.entry(
                                2, 0, Entry.chainSeed(SampleMessages.CLUSTER), new byte[0]))),
                "entry 2 is not the first log entry");
    }

    @Test
    void badIdsNamesAndBodiesAreRefused() {
        BootstrapHeader.Builder shortId = BootstrapHeader.newBuilder();
        shortId.getGreetingBuilder().setCluster(ByteString.copyFrom(new byte[15]));
        assertBad(frame(shortId, Frame.EMPTY), "invalid id: 15 bytes");
        BootstrapHeader.Builder badName = BootstrapHeader.newBuilder();
        badName.getGreetingBuilder()
                .addHeard(Replica.newBuilder()
                        .setNode("no space")
                        .setDisk(ByteString.copyFrom(new byte[16])));
        assertBad(frame(badName, Frame.EMPTY), "no space");
        assertBad(frame(BootstrapHeader.newBuilder(), Frame.EMPTY), "does not support this kind");
        BootstrapHeader.Builder bootstrapped = BootstrapHeader.newBuilder();
        bootstrapped.getBootstrappedBuilder().setCluster(Uuids.bytes(SampleMessages.CLUSTER));
        assertBad(frame(bootstrapped, Frame.EMPTY), "truncated");
        Entry genesis = SampleMessages.genesis();
        assertBad(
                frame(bootstrapped, Arrays.copyOf(genesis.buffer(), genesis.length() + 1)),
                "more than one entry");
    }

    private static Frame frame(BootstrapHeader.Builder header, byte[] body) {
        return Frame.of(FrameKind.BOOTSTRAP, 0, header.build().toByteArray(), body);
    }

    @Test
    void autopilotMessagesKeepAllFields() {
        List<BootstrapMessage> messages = List.of(
                new BootstrapMessage.Application(
                        SampleMessages.N1,
                        ADDRESS,
                        null,
                        BootstrapMessage.Condition.EMPTY,
                        new PeerCapabilities(4, 77),
                        List.of(SampleMessages.N2)),
                new BootstrapMessage.Application(
                        SampleMessages.N1,
                        ADDRESS,
                        SampleMessages.CLUSTER,
                        BootstrapMessage.Condition.DAMAGED,
                        new PeerCapabilities(4, 0),
                        List.of()),
                new BootstrapMessage.Referral(
                        SampleMessages.N1,
                        ADDRESS,
                        SampleMessages.CLUSTER,
                        SampleMessages.N2,
                        true,
                        List.of("a:1", "b:2"),
                        Advice.of("waits"),
                        true));
        assertThat(messages)
                .allSatisfy(m -> assertThat(decoded(BootstrapCodec.encode(m))).isEqualTo(m));
    }

    @Test
    void rejectsInvalidAutopilotMessages() {
        List<BootstrapMessage> messages = List.of(
                new BootstrapMessage.Application(
                        SampleMessages.N1,
                        ADDRESS,
                        null,
                        BootstrapMessage.Condition.LED,
                        PeerCapabilities.THIS_RELEASE,
                        List.of()),
                new BootstrapMessage.Referral(
                        SampleMessages.N1,
                        ADDRESS,
                        SampleMessages.CLUSTER,
                        SampleMessages.N2,
                        true,
                        List.of("no address"),
                        Advice.of(""),
                        false),
                new BootstrapMessage.Referral(
                        SampleMessages.N1,
                        ADDRESS,
                        SampleMessages.CLUSTER,
                        SampleMessages.N2,
                        true,
                        Collections.nCopies(65, "a:1"),
                        Advice.of(""),
                        false));
        assertThat(messages)
                .allSatisfy(m -> assertThatIllegalArgumentException()
                        .isThrownBy(() -> decoded(BootstrapCodec.encode(m))));
    }

    private static BootstrapMessage decoded(Frame frame) {
        return BootstrapCodec.decode(frame, SampleMessages.N1, ADDRESS);
    }

    private static void assertBad(Frame frame, String message) {
        assertThatThrownBy(() -> decoded(frame))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }
}
