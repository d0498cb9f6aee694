package io.raftd.transport;

import static io.raftd.raft.PlainMessages.appendEntries;
import static io.raftd.raft.PlainMessages.appendReply;
import static io.raftd.raft.PlainMessages.timeoutNow;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.buffer.PooledByteBufAllocator;
import io.raftd.acceptance.Case;
import io.raftd.node.port.BootstrapMessage;
import io.raftd.node.port.DiskCapacity;
import io.raftd.node.port.Input;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.node.port.PeerHealth;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReplicaId;
import io.raftd.raft.model.VoteReason;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the links between two nodes over real sockets: delivery, handshakes, reconnects and failure
 * detection.
 */
class PeerLinksTest {
    private static final Duration SOON = Duration.ofSeconds(20);
    private static final Message HELLO = timeoutNow(SampleMessages.N1, SampleMessages.N2, 7);

    private final List<AutoCloseable> open = new ArrayList<>();
    private final TestNode n1 = node(SampleMessages.N1, SampleMessages.CLUSTER, 0);

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable c : open) {
            c.close();
        }
    }

    private TestNode node(ReplicaId self, @Nullable UUID cluster, int port) {
        TestNode node = new TestNode(self, cluster, port);
        open.add(node);
        return node;
    }

    /** Starts a node whose links do not time out during a test, even on a slow machine. */
    private TestNode nodeWithLongTimeout(ReplicaId self) {
        TestNode node = new TestNode(self, SampleMessages.CLUSTER, 0, 60_000);
        open.add(node);
        return node;
    }

    /** Returns only the AppendEntries received, ignoring the messages that set up the link. */
    private static List<Message.AppendEntries> appends(TestNode node) {
        return node.received.stream()
                .map(input -> ((Input.Received) input).message())
                .filter(Message.AppendEntries.class::isInstance)
                .map(Message.AppendEntries.class::cast)
                .toList();
    }

    @Test
    void messagesArriveInOrderWithTheirEntries() {
        TestNode sender = nodeWithLongTimeout(SampleMessages.N1);
        TestNode n2 = nodeWithLongTimeout(SampleMessages.N2);
        sender.connect(n2.member());
        sender.sendUntilReceived(HELLO, n2);
        for (int i = 0; i < 50; i++) {
            sender.send(appendEntries(
                    SampleMessages.N1,
                    SampleMessages.N2,
                    7,
                    12,
                    6,
                    11,
                    i,
                    5,
                    SampleMessages.entries(13, 7, i % 5, 40_000)));
        }
        await().atMost(SOON).until(() -> appends(n2).size() == 50);
        for (int i = 0; i < 50; i++) {
            Message.AppendEntries append = appends(n2).get(i);
            assertThat(append.round()).isEqualTo(i);
            assertThat(append.entries()).hasSize(i % 5);
        }
        assertThat(sender.problems()).isEmpty();
    }

    @Test
    void handshakeExchangesCapabilities() {
        TestNode n2 = nodeWithLongTimeout(SampleMessages.N2);
        n1.connect(n2.member());
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(n1.met)
                        .as("n1 learns the capabilities of n2 from the WELCOME frame")
                        .contains(new Input.Met(SampleMessages.N2, TestNode.CAPABILITIES)));
        assertThat(n2.met)
                .as("n2 learns the capabilities of n1 from the HELLO frame")
                .contains(new Input.Met(SampleMessages.N1, TestNode.CAPABILITIES));
    }

    @Case("S33/level")
    @Test
    void copyWithANewerReleaseDoesNotSpeakForTheMember() {
        TestNode n2 = nodeWithLongTimeout(SampleMessages.N2);
        TestNode copy = new TestNode(
                SampleMessages.N2,
                SampleMessages.CLUSTER,
                0,
                1000,
                null,
                PeerCapabilities.THIS_RELEASE);
        TestNode leader = nodeWithLongTimeout(SampleMessages.N1);
        open.add(copy);
        leader.connect(n2.member());
        leader.sendUntilReceived(HELLO, n2);

        copy.connect(leader.member());
        copy.sendUntilReceived(timeoutNow(SampleMessages.N2, SampleMessages.N1, 7), leader);

        assertThat(leader.met)
                .containsOnly(new Input.Met(SampleMessages.N2, TestNode.CAPABILITIES));
    }

    /**
     * The raftd release on n2 is too old to read the cluster's data. Both nodes must report that n2
     * needs an upgrade.
     */
    @Case("S33/level")
    @Test
    void aNodeThatDoesNotSupportTheFeatureLevelIsRefused() {
        TestNode n2 = nodeWithLongTimeout(SampleMessages.N2);
        n1.raise(2);
        n1.connect(n2.member());
        n2.connect(n1.member());
        String why = "the cluster has feature level 2, but raftd on n2 supports only level 1;"
                + " next: upgrade raftd on n2";
        await().atMost(SOON).untilAsserted(() -> assertThat(n1.problems()).containsExactly(why));
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(n2.problems()).containsExactly("refused, MISMATCH: " + why));
    }

    @Test
    void aNodeOfTooOldAReleaseIsRefusedInBothDirections() {
        TestNode n2 = new TestNode(SampleMessages.N2, SampleMessages.CLUSTER, "1.4.0");
        open.add(n2);
        n1.connect(n2.member());
        n2.connect(n1.member());
        String why =
                "n2 runs raftd 1.4, but this release requires 2.0.0 or newer; next: upgrade all"
                        + " nodes to 2.0.0 first, or stop all nodes and start this release on"
                        + " their data directories";
        await().atMost(SOON).untilAsserted(() -> assertThat(n1.problems()).containsExactly(why));
        await().atMost(SOON)
                .untilAsserted(() ->
                        assertThat(n2.problems()).containsExactly("refused, MISMATCH: " + why));
    }

    @Test
    void reportsRoundTripTimeOnlyWhileConnected() {
        TestNode n2 = node(SampleMessages.N2, SampleMessages.CLUSTER, 0);
        long start = System.nanoTime();
        n1.connect(n2.member());
        Long us = await().atMost(SOON)
                .until(() -> n1.roundTripsUs().get(SampleMessages.N2), Objects::nonNull);
        assertThat(us).isBetween(1L, (System.nanoTime() - start) / 1000);
        n2.close();
        open.remove(n2);
        await().atMost(SOON).until(() -> n1.roundTripsUs().isEmpty());
    }

    @Test
    void reconnectsAfterPeerRestarts() {
        TestNode first = node(SampleMessages.N2, SampleMessages.CLUSTER, 0);
        n1.connect(first.member());
        n1.sendUntilReceived(HELLO, first);
        first.close();
        open.remove(first);
        await().atMost(SOON).until(() -> !n1.problems().isEmpty());
        TestNode second =
                node(SampleMessages.N2, SampleMessages.CLUSTER, first.address().getPort());
        n1.sendUntilReceived(HELLO, second);
        assertThat(n1.problems()).isEmpty();
    }

    @Test
    void reportsPeerGoneAfterCloseAndRefusedReconnect() {
        TestNode n2 = node(SampleMessages.N2, SampleMessages.CLUSTER, 0);
        n1.connect(n2.member());
        n1.sendUntilReceived(HELLO, n2);
        n2.close();
        open.remove(n2);
        await().atMost(SOON).until(() -> !n1.gone.isEmpty());
        assertThat(n1.gone).containsExactly(SampleMessages.N2);
    }

    /** Returns the address of a socket that is bound but not listening, so connections fail. */
    private String refusingAddress() throws IOException {
        Socket socket = new Socket();
        open.add(socket);
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return "127.0.0.1:" + socket.getLocalPort();
    }

    /**
     * Without a leader, a peer's new address cannot be committed. Each node is therefore told the
     * new address directly, and uses it instead of the configured address.
     */
    @Test
    void addressOverrideLastsUntilConfiguredAddressChanges() throws IOException {
        TestNode n2 = node(SampleMessages.N2, SampleMessages.CLUSTER, 0);
        Member old = new Member(SampleMessages.N2, refusingAddress());
        n1.connect(old);
        awaitProblem("refused");
        String now = n2.member().address();
        ReplicaId nonMember = new ReplicaId("n9", new UUID(9, 9));
        assertThat(n1.moved(nonMember, now)).contains("is not a peer");
        assertThat(n1.moved(SampleMessages.N2, now)).isNull();
        n1.sendUntilReceived(HELLO, n2);
        n1.connect(old);
        assertThat(n1.moved(SampleMessages.N2, refusingAddress()))
                .as("n2 must not move while it still answers at its current address")
                .isEqualTo("n2 answers at " + now);
        n1.sendUntilReceived(HELLO, n2);
        n1.connect(new Member(SampleMessages.N2, refusingAddress()));
        awaitProblem("refused");
    }

    @Test
    void onlyAnswersToALeaderGoToItsAnnouncedAddress() throws IOException {
        TestNode n2 = node(SampleMessages.N2, SampleMessages.CLUSTER, 0);
        n1.connect(new Member(SampleMessages.N2, refusingAddress()));
        n2.connect(n1.member());
        n1.sendUntilReceived(appendReply(SampleMessages.N1, SampleMessages.N2, 1, 1, 0), n2);
        Message vote =
                new Message.VoteReply(SampleMessages.N1, SampleMessages.N2, 1, VoteReason.GRANTED);
        Message later = appendReply(SampleMessages.N1, SampleMessages.N2, 1, 2, 0);
        n1.send(vote);
        n1.send(later);
        await().until(() -> n2.received.contains(new Input.Received(later)));
        assertThat(n2.received).doesNotContain(new Input.Received(vote));
    }

    /** The leader has moved, which this node's log does not show yet, and advertises wrongly. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void answersGoWhereTheLeadersOwnConfigurationHasIt(boolean advertisesOldAddress)
            throws IOException {
        TestNode n2 = node(SampleMessages.N2, SampleMessages.CLUSTER, 0);
        String old = refusingAddress();
        n2.configure(new Configuration(
                new Configuration.Group(List.of(n1.member(), n2.member()), List.of()),
                null,
                List.of(),
                null));
        n2.advertise(advertisesOldAddress ? old : refusingAddress());
        n1.connect(new Member(SampleMessages.N2, old));
        n2.connect(n1.member());
        Message answer = appendReply(SampleMessages.N1, SampleMessages.N2, 1, 1, 0);

        n1.sendUntilReceived(answer, n2);

        assertThat(n2.received).contains(new Input.Received(answer));
    }

    @Test
    void tellsItsPeersWhomItCannotReach() throws IOException {
        TestNode n2 = new TestNode(
                SampleMessages.N2,
                SampleMessages.CLUSTER,
                0,
                1000,
                null,
                PeerCapabilities.THIS_RELEASE);
        open.add(n2);
        ReplicaId n3 = new ReplicaId("n3", new UUID(3, 3));
        n1.connect(n2.member(), new Member(n3, refusingAddress()));
        List<Member> reached = List.of(n2.member());
        await().until(() -> new PeerHealth(
                        false, 0, new DiskCapacity(9, 8), Set.of(n3.disk()), reached)
                .equals(n2.health));
        n1.connect(n2.member());
        await().until(() -> new PeerHealth(false, 0, new DiskCapacity(9, 8), Set.of(), reached)
                .equals(n2.health));

        n1.connect(new Member(SampleMessages.N2, refusingAddress()));
        n2.connect(n1.member());
        n1.sendUntilReceived(appendReply(SampleMessages.N1, SampleMessages.N2, 1, 1, 0), n2);
        await("a leader that has moved hears it too")
                .until(() -> new PeerHealth(
                                false,
                                0,
                                new DiskCapacity(9, 8),
                                Set.of(SampleMessages.N2.disk()),
                                reached)
                        .equals(n2.health));
    }

    @Test
    void reportsPeerThatAnnouncesDifferentAddress() throws IOException {
        TestNode n2 = node(SampleMessages.N2, SampleMessages.CLUSTER, 0);
        n1.connect(new Member(SampleMessages.N2, refusingAddress()));
        n2.connect(n1.member());
        await().atMost(SOON).until(() -> n1.elsewhere().equals(List.of(n2.member())));
        n1.connect(n2.member());
        assertThat(n1.elsewhere()).isEmpty();
    }

    /**
     * A connection can close for many reasons. A peer that accepts a reconnect is still running.
     */
    @Test
    void peerThatAcceptsReconnectIsNotReportedGone() throws IOException {
        TestNode n2 = node(SampleMessages.N2, SampleMessages.CLUSTER, 0);
        Relay relay = new Relay(n2.address());
        open.add(relay);
        n1.connect(new Member(SampleMessages.N2, "127.0.0.1:" + relay.port()));
        for (int i = 0; i < 3; i++) {
            n1.sendUntilReceived(HELLO, n2);
            relay.cut();
        }
        n1.sendUntilReceived(HELLO, n2);
        assertThat(n1.gone).isEmpty();
    }

    @Test
    void neverConnectedPeerIsNotReportedGone() {
        TestNode n2 = node(SampleMessages.N2, SampleMessages.CLUSTER, 0);
        Member never = n2.member();
        n2.close();
        open.remove(n2);
        n1.connect(never);
        await().atMost(SOON).until(() -> !n1.problems().isEmpty());
        TestNode later =
                node(SampleMessages.N2, SampleMessages.CLUSTER, n2.address().getPort());
        n1.sendUntilReceived(HELLO, later);
        assertThat(n1.gone).isEmpty();
    }

    @Test
    void resolvesHostName() {
        TestNode n2 = node(SampleMessages.N2, SampleMessages.CLUSTER, 0);
        n1.connect(new Member(SampleMessages.N2, "localhost:" + n2.address().getPort()));
        n1.sendUntilReceived(HELLO, n2);
    }

    @Test
    void reportsUnknownHost() {
        n1.connect(new Member(SampleMessages.N2, "nobody.invalid:7001"));
        await().atMost(SOON)
                .until(() -> n1.problems().equals(List.of("unknown host nobody.invalid")));
    }

    @Test
    void withoutALeaderReportsAnUnknownCallerThatItCannotAnswer() throws IOException {
        TestNode n2 = node(SampleMessages.N2, SampleMessages.CLUSTER, 0);
        n1.configure(new Configuration(
                new Configuration.Group(List.of(n1.member()), List.of()), null, List.of(), null));
        n1.loseLeader();
        n2.configure(new Configuration(
                new Configuration.Group(
                        List.of(n1.member(), new Member(SampleMessages.N2, refusingAddress())),
                        List.of()),
                null,
                List.of(),
                null));
        Member announced = new Member(SampleMessages.N2, refusingAddress());
        n2.advertise(announced.address());
        n2.connect(n1.member());
        await().atMost(SOON).until(() -> n1.problems().size() == 1);
        for (int i = 0; i < 3; i++) {
            n1.tick(1);
            assertThat(n1.onLoop(n1.links::problems)).containsOnlyKeys(announced);
        }

        open.remove(n2);
        n2.close();
        await().atMost(SOON).until(() -> n1.problems().isEmpty());
    }

    /** A new voter has nothing to say to a follower until the leader fails, maybe days later. */
    @Test
    void answersAnUnknownCallerThatHasLongBeenSilent() {
        TestNode behind = nodeWithLongTimeout(SampleMessages.N1);
        TestNode n2 = nodeWithLongTimeout(SampleMessages.N2);
        n2.connect(behind.member());
        await().atMost(SOON).until(() -> n2.problems().isEmpty());
        behind.tick(TemporaryLink.IDLE_TICKS + 1);
        Message vote =
                new Message.VoteReply(SampleMessages.N1, SampleMessages.N2, 1, VoteReason.GRANTED);

        behind.send(vote);

        await().atMost(SOON)
                .pollInterval(SOON.dividedBy(TemporaryLink.IDLE_TICKS))
                .untilAsserted(() -> {
                    behind.tick(1);
                    assertThat(n2.received).containsOnlyOnce(new Input.Received(vote));
                });
    }

    @Test
    void reportsMalformedAddress() {
        n1.connect(new Member(SampleMessages.N2, "nowhere"));
        awaitProblem("has no port");
    }

    @Case("S33/links")
    @Test
    void anotherClusterIsRefused() {
        TestNode n2 = node(SampleMessages.N2, new UUID(6, 6), 0);
        n1.connect(n2.member());
        awaitProblem("refused, MISMATCH: n2 belongs to another cluster");
        n1.send(HELLO);
        assertThat(n2.received).isEmpty();
        assertThat(n1.removed).isEmpty();
    }

    @Case("S30")
    @Test
    void learnsOfOwnRemovalFromPeer() {
        TestNode n2 = node(SampleMessages.N2, SampleMessages.CLUSTER, 0);
        n2.remove(SampleMessages.N1, true);
        n1.connect(n2.member());
        awaitProblem("refused, REMOVED");
        assertThat(n1.removed).isNotEmpty().allSatisfy(by -> assertThat(by).contains("n2"));
    }

    /** A removed peer may still need to receive its removal entry and the new commit index. */
    @Test
    void stillDeliversToJustRemovedPeer() {
        TestNode sender = nodeWithLongTimeout(SampleMessages.N1);
        TestNode n2 = nodeWithLongTimeout(SampleMessages.N2);
        sender.connect(n2.member());
        sender.sendUntilReceived(HELLO, n2);
        // If n2 called back only after its removal, it would get a new link.
        await().until(() -> sender.met.size() >= 2);
        sender.connect();
        Message last = timeoutNow(SampleMessages.N1, SampleMessages.N2, 8);
        sender.send(last);
        await().until(() -> n2.received.contains(new Input.Received(last)));
    }

    @Test
    void aNodeWithoutAClusterIsRefusedUntilItHasOne() {
        TestNode n2 = node(SampleMessages.N2, null, 0);
        n1.connect(n2.member());
        awaitProblem("refused, MISMATCH: n2 does not belong to a cluster yet");
        n2.join(SampleMessages.CLUSTER);
        n1.sendUntilReceived(HELLO, n2);
    }

    @Case("S33/links")
    @Test
    void anotherNodeOrDiskAtTheAddressIsRefused() {
        TestNode n2 = node(SampleMessages.N2, SampleMessages.CLUSTER, 0);
        String address = n2.member().address();
        n1.connect(new Member(new ReplicaId("n3", SampleMessages.N2.disk()), address));
        awaitProblem("this is node n2, not n3");
        n1.connect(new Member(new ReplicaId("n2", new UUID(9, 9)), address));
        awaitProblem("another disk id was expected");
    }

    @Test
    void unansweredHandshakeTimesOut() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            n1.connect(new Member(SampleMessages.N2, "127.0.0.1:" + silent.getLocalPort()));
            try (Socket accepted = silent.accept()) {
                awaitProblem("no answer to the handshake");
                assertThat(accepted.getInputStream().readAllBytes()).isNotEmpty();
            }
        }
    }

    @Test
    void reconnectsWhenKeepalivesAreUnanswered() throws IOException {
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            n1.connect(new Member(SampleMessages.N2, "127.0.0.1:" + port.getLocalPort()));
            try (Socket accepted = port.accept()) {
                accepted.getOutputStream()
                        .write(TestClient.welcome(new HandshakeInfo(
                                () -> SampleMessages.status(
                                        SampleMessages.N2, SampleMessages.CLUSTER),
                                "test",
                                1,
                                TestNode.CAPABILITIES,
                                null,
                                () -> 0,
                                0)));
                awaitProblem("it stopped answering");
                port.accept().close();
            }
        }
    }

    /** Keepalives wait behind a large message, so the message itself must keep the link alive. */
    @Case("S48")
    @Test
    void connectionSurvivesMessageSlowerThanTimeout() throws IOException {
        TestNode n2 = node(SampleMessages.N2, SampleMessages.CLUSTER, 0);
        Relay relay = new Relay(n2.address(), 300_000);
        open.add(relay);
        n1.connect(new Member(SampleMessages.N2, "127.0.0.1:" + relay.port()));
        n1.sendUntilReceived(HELLO, n2);
        List<Entry> large = SampleMessages.entries(13, 7, 1, 1_000_000);
        n1.send(appendEntries(SampleMessages.N1, SampleMessages.N2, 7, 12, 6, 11, 0, 5, large));
        await().atMost(SOON).until(() -> !appends(n2).isEmpty());
        assertThat(n2.receiving).contains(SampleMessages.N1);
        assertThat(relay.accepted()).isEqualTo(1);
    }

    @Test
    void dropsMessagesWhenWriteBufferIsFull() throws IOException {
        List<Entry> large = SampleMessages.entries(13, 7, 1, 1 << 20);
        Message append =
                appendEntries(SampleMessages.N1, SampleMessages.N2, 7, 12, 6, 11, 0, 5, large);
        TestNode sender = nodeWithLongTimeout(SampleMessages.N1);
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            sender.connect(new Member(SampleMessages.N2, "127.0.0.1:" + port.getLocalPort()));
            try (Socket accepted = port.accept()) {
                HandshakeInfo local = new HandshakeInfo(
                        () -> SampleMessages.status(SampleMessages.N2, SampleMessages.CLUSTER),
                        "test",
                        1 << 20,
                        TestNode.CAPABILITIES,
                        null,
                        () -> 0,
                        0);
                accepted.getOutputStream().write(TestClient.welcome(local));
                long before = usedBytes();
                await().atMost(SOON).until(() -> {
                    for (int sent = 0; sent < 100; sent++) {
                        sender.send(append);
                    }
                    long held = usedBytes() - before;
                    assertThat(held).isLessThan(64 << 20);
                    return held > 30 << 20;
                });
            }
        }
    }

    private static long usedBytes() {
        return PooledByteBufAllocator.DEFAULT.metric().usedDirectMemory();
    }

    @Test
    void sendsBootstrapMessagesByAddress() {
        TestNode n2 = node(SampleMessages.N2, null, 0);
        BootstrapMessage.Greeting greeting = new BootstrapMessage.Greeting(
                SampleMessages.N1,
                n1.member().address(),
                null,
                List.of("n1=127.0.0.1:7001"),
                List.of());
        await().atMost(SOON).until(() -> {
            n1.onLoop(() -> {
                n1.links.send(n2.member().address(), greeting);
                n1.links.flush();
                return true;
            });
            return !n2.received.isEmpty();
        });
        assertThat(n2.received.get(0)).isEqualTo(new Input.ReceivedBootstrap(greeting));
    }

    private void awaitProblem(String text) {
        await().atMost(SOON).until(() -> n1.problems().stream().anyMatch(p -> p.contains(text)));
    }
}
