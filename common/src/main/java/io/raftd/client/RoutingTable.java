package io.raftd.client;

import com.google.protobuf.ByteString;
import io.raftd.client.Peer.LinkState;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Welcome;
import io.raftd.text.Advice;
import io.raftd.text.HostPort;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A client's knowledge of a cluster: the nodes, the state of each connection, and the leader. All
 * requests of a client share one table. If the endpoints belong to different clusters,
 * {@link ClusterChoice} chooses the cluster to use.
 *
 * <p>A node at an address that its cluster has not recorded may be a copy. The members that only
 * such a node has led to are <i>unconfirmed</i>, and get no request for data.
 *
 * <p>This class does no I/O. Times are in ns unless a name ends in "Ms".
 */
final class RoutingTable {
    private static final long MIN_BACKOFF = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long MAX_BACKOFF = TimeUnit.MILLISECONDS.toNanos(250);

    /** How long a node's refusal of the login stands. Each new attempt costs that node a hash. */
    private static final long LOGIN_PAUSE = TimeUnit.SECONDS.toNanos(5);

    private final Map<Endpoint, Peer> peers = new LinkedHashMap<>();
    private final SplittableRandom random;
    private final ClusterChoice choice;
    private boolean strict;
    private long firstNamedAt;
    private List<Endpoint> members = List.of();

    /** The clusters whose members a configured endpoint has named as unconfirmed. */
    private final Set<ByteString> doubted = new HashSet<>();

    /** The clusters whose members or leader a configured endpoint has named without that doubt. */
    private final Set<ByteString> confirmed = new HashSet<>();

    /** Only a table that follows has any. */
    private final FormerPeers former;

    private @Nullable Peer leader;
    private long clusterTimeMs;

    /**
     * Creates a table for the given cluster, or for any cluster if the id is empty. The seed
     * determines the jitter of the backoff.
     */
    RoutingTable(List<Endpoint> endpoints, ByteString cluster, long seed) {
        random = new SplittableRandom(seed);
        choice = new ClusterChoice(endpoints, cluster);
        former = new FormerPeers(choice, this::named);
        for (Endpoint endpoint : endpoints) {
            peers.putIfAbsent(endpoint, new Peer(endpoint));
        }
    }

    Collection<Peer> peers() {
        return former.without(peers.values());
    }

    Peer peer(Endpoint endpoint) {
        Peer peer = peers.get(endpoint);
        if (peer == null) {
            peer = new Peer(endpoint);
            peers.put(endpoint, peer);
        }
        return peer;
    }

    /** Returns the peer with this node id or address, or null. Prefers a connected peer. */
    @Nullable
    Peer find(String name) {
        Peer found = null;
        for (Peer peer : peers.values()) {
            // After a swap of addresses, the configuration lists another node there.
            if (peer.state == LinkState.OPEN
                    && !isForeign(peer)
                    && HostPort.same(peer.endpoint.toString(), name)) {
                return peer;
            }
            boolean matches = peer.node.equals(name)
                    || HostPort.same(peer.endpoint.toString(), name)
                    || HostPort.same(peer.address, name);
            if (matches && (found == null || peer.state == LinkState.OPEN && !isForeign(peer))) {
                found = peer;
            }
        }
        return found;
    }

    /**
     * Returns a directly connected member that can relay to the target, or null. The first choice
     * is the leader, and the others take turns after failures.
     */
    @Nullable
    Peer relayFor(Peer target) {
        if (!members.contains(target.endpoint)
                || !target.address.equals(target.endpoint.toString())) {
            return null;
        }
        List<Peer> relays = new ArrayList<>();
        for (Peer peer : peers.values()) {
            if (peer != target
                    && peer.state == LinkState.OPEN
                    && peer.relays
                    && peer.wasDirect
                    && !peer.cluster.isEmpty()
                    && !isForeign(peer)) {
                relays.add(peer == leader ? 0 : relays.size(), peer);
            }
        }
        return relays.isEmpty() ? null : relays.get(target.failures % relays.size());
    }

    /** Returns whether the latest connection to some node went through a relay. */
    boolean usesRelay() {
        for (Peer peer : peers.values()) {
            if (peer.relay != null) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether only a node that may be a copy has led to this peer. */
    boolean isUnconfirmed(Peer peer) {
        return peer.learned && hasUnconfirmedMembers();
    }

    boolean hasUnconfirmedMembers() {
        return !doubted.isEmpty() && doubted.contains(cluster()) && !confirmed.contains(cluster());
    }

    /** Returns the presumed leader, or null. */
    @Nullable
    Peer leader() {
        return leader;
    }

    /** Returns the highest value of the cluster's clock that any node has reported. */
    long clusterTimeMs() {
        return clusterTimeMs;
    }

    /** Records a node's reading of the cluster's clock. */
    void clusterTime(Endpoint from, long ms) {
        if (ms > clusterTimeMs && !isForeign(peer(from))) {
            clusterTimeMs = ms;
        }
    }

    /** Records the start of a connection attempt. */
    void dialing(Endpoint to, long now) {
        setState(peer(to), LinkState.DIALING, now);
    }

    /** Returns the id of the chosen cluster, or an empty id if no cluster is known yet. */
    ByteString cluster() {
        return choice.chosen();
    }

    /** Returns whether the peer is connected and belongs to another cluster. */
    boolean isForeign(Peer peer) {
        return peer.state == LinkState.OPEN && choice.isForeign(peer.cluster);
    }

    /** Returns the error message for a node of another cluster. */
    String mismatch(String node, ByteString other) {
        return node + " belongs to another cluster, " + ClusterChoice.name(other)
                + "; the expected cluster is " + ClusterChoice.name(choice.chosen());
    }

    /** Returns an error message if the handshake reply is from another cluster, otherwise null. */
    @Nullable
    String mismatch(Welcome welcome) {
        return choice.isForeign(welcome.getCluster())
                ? mismatch(welcome.getNode(), welcome.getCluster())
                : null;
    }

    /**
     * Returns whether a pending handshake could change the choice of cluster. Handshakes with known
     * members of the chosen cluster do not count.
     */
    boolean isClusterUndecided() {
        if (choice.isFinal() || choice.chosen().isEmpty()) {
            return false;
        }
        for (Peer peer : peers.values()) {
            if (peer.state == LinkState.DIALING
                    && choice.isUnexplained(peer.endpoint)
                    && !(follows() && peer.failures > 0)) {
                return true;
            }
        }
        return false;
    }

    /** See {@link ClusterMemory#following}. */
    void follow() {
        choice.follow();
    }

    boolean follows() {
        return choice.follows();
    }

    /** Returns whether the configured endpoints lead to the chosen cluster. */
    boolean isAtEndpoints() {
        return choice.isAtEndpoints();
    }

    /** See {@link ClusterMemory#strict}. */
    void strict(boolean on) {
        strict = on;
    }

    boolean isStrict() {
        return strict;
    }

    /**
     * Returns whether a configured endpoint is in its first handshake, after another has named a
     * cluster.
     */
    boolean awaitsEndpoints() {
        for (Peer peer : peers.values()) {
            if (peer.state == LinkState.DIALING
                    && peer.failures == 0
                    && choice.awaits(peer.endpoint)) {
                return !choice.chosen().isEmpty();
            }
        }
        return false;
    }

    /** Returns the time at which a node first reported a cluster. */
    long firstNamedAt() {
        return firstNamedAt;
    }

    /** Returns an error message if the choice of cluster is ambiguous, otherwise null. */
    @Nullable
    Advice ambiguity() {
        return choice.isAmbiguous() ? twoClusters() : null;
    }

    /** Returns that message whenever the endpoints lead to two clusters, even if one fits. */
    @Nullable
    Advice division() {
        return choice.isDivided() ? twoClusters() : null;
    }

    private Advice twoClusters() {
        return Advice.of(
                "the endpoints lead to two clusters: " + choice.describe(),
                "list the endpoints of one cluster only, or add --cluster ID");
    }

    /** Makes the choice of cluster final. Call this before sending a request. */
    void settle() {
        choice.settle();
    }

    /** Returns whether the choice of cluster is final. */
    boolean isSettled() {
        return choice.isFinal();
    }

    /** Records that a node accepted the connection. */
    void opened(Endpoint to, Welcome welcome, long now) {
        Peer peer = peer(to);
        setState(peer, LinkState.OPEN, now);
        peer.failures = 0;
        peer.node = welcome.getNode();
        peer.disk = welcome.getDisk();
        peer.address = "";
        peer.relays = welcome.getRelays();
        if (choice.chosen().isEmpty() || choice.own().isEmpty()) {
            firstNamedAt = now;
        }
        heard(to, welcome);
        if (welcome.hasLeader()
                && !choice.isForeign(welcome.getCluster())
                && !isUnconfirmed(peer)) {
            leader = learn(welcome.getLeader());
        }
    }

    /** Records the cluster id and the member list that a node reported. */
    void heard(Endpoint from, Welcome welcome) {
        peer(from).cluster = welcome.getCluster();
        if (welcome.getUnconfirmedMembersCount() > 0 && !peer(from).learned) {
            doubted.add(welcome.getCluster());
        } else if (welcome.getMembersCount() > 0) {
            confirm(peer(from));
        }
        ByteString before = choice.chosen();
        choice.answered(from, welcome);
        if (!switchedFrom(before) && !choice.isForeign(welcome.getCluster())) {
            learnMembers(welcome);
        }
        if (follows()) {
            former.update(peers.values());
        }
    }

    /** If the choice is no longer this cluster, drops what belongs to it and returns true. */
    private boolean switchedFrom(ByteString before) {
        if (before.isEmpty() || before.equals(choice.chosen())) {
            return false;
        }
        leader = null;
        clusterTimeMs = 0;
        choice.own().forEach(this::learnMembers);
        return true;
    }

    private void confirm(Peer by) {
        if (!isUnconfirmed(by)) {
            confirmed.add(by.cluster);
        }
    }

    /** Returns the limits for a key and its value that the nodes have announced. */
    int[] maxRequests() {
        return choice.own().stream()
                .mapToInt(Welcome::getMaxRequestBytes)
                .filter(bytes -> bytes > 0)
                .toArray();
    }

    private void learnMembers(Welcome welcome) {
        clusterTimeMs = Math.max(clusterTimeMs, welcome.getClusterTimeMs());
        members = named(welcome).stream().map(peer -> peer.endpoint).toList();
    }

    /** Finds or adds the peers for the members that a node has named. */
    private List<Peer> named(Welcome welcome) {
        List<Peer> named = new ArrayList<>();
        for (MemberInfo member : ClusterChoice.members(welcome)) {
            Peer peer = learn(member);
            if (peer != null && !named.contains(peer)) {
                named.add(peer);
            }
        }
        return named;
    }

    /** Returns the members' addresses as last reported. */
    List<Endpoint> members() {
        return members;
    }

    /**
     * Records a failed or closed connection.
     *
     * @param code UNREACHABLE, or the specific error if the handshake was rejected
     */
    void failed(Endpoint to, ErrorCode code, Advice cause, long now) {
        Peer peer = peer(to);
        setState(peer, LinkState.CLOSED, now);
        peer.failure = code;
        peer.silent = false;
        peer.tooOld = false;
        peer.cause = cause;
        peer.redialAt = now + backoff(peer.failures++);
        if (leader == peer) {
            leader = null;
        }
        if (follows()) {
            ByteString before = choice.chosen();
            choice.forget(to);
            switchedFrom(before);
            former.update(peers.values());
        }
    }

    /** Records that the failure of a connection was a refusal of the login. */
    void loginRefused(Endpoint by, long now) {
        peer(by).loginRefusedUntil = now + LOGIN_PAUSE;
    }

    /**
     * Returns a node that refuses the login, unless another may still accept it. All members know
     * the same passwords, so a request that began at {@code from} need not wait for dead ones.
     */
    @Nullable
    Peer refusingLogin(long from) {
        Peer refusing = null;
        for (Peer peer : peers.values()) {
            if (peer.state == LinkState.OPEN ? !peer.cluster.isEmpty() : peer.failures == 0) {
                return null;
            }
            refusing = peer.refusesLogin(from) ? peer : refusing;
        }
        return refusing;
    }

    /**
     * Updates the leader from a NOT_LEADER or NO_LEADER answer. Returns false for other answers.
     */
    boolean followRedirect(Endpoint from, Response response) {
        ErrorCode code = ErrorCode.of(response.getCode());
        if (code != ErrorCode.NOT_LEADER && code != ErrorCode.NO_LEADER) {
            return false;
        }
        boolean redirects = response.hasLeader() && !isUnconfirmed(peer(from));
        if (redirects) {
            confirm(peer(from));
        }
        leader = redirects ? learn(response.getLeader()) : null;
        return true;
    }

    /**
     * Finds or adds the peer for a member. Returns null if the member is not connected and its
     * address is invalid.
     */
    private @Nullable Peer learn(MemberInfo member) {
        for (Peer peer : peers.values()) {
            if (peer.state == LinkState.OPEN
                    && !isForeign(peer)
                    // A new client would not find a member at an address that it no longer has.
                    && (!follows() || choice.isGiven(peer.endpoint))
                    && peer.leadsTo(member.getNode(), member.getDisk())) {
                peer.address = member.getAddress();
                return peer;
            }
        }
        Endpoint endpoint;
        try {
            endpoint = Endpoint.parse(member.getAddress());
        } catch (IllegalArgumentException invalidAddress) {
            return null;
        }
        boolean known = peers.containsKey(endpoint);
        Peer peer = peer(endpoint);
        peer.learned |= !known;
        peer.address = peer.endpoint.toString();
        if (peer.node.isEmpty()) {
            peer.node = member.getNode();
        }
        return peer;
    }

    /**
     * Returns the delay after this many consecutive failures. The delay is random, between 50% and
     * 100% of a limit. The limit starts at 20 ms and doubles with each failure, up to 250 ms.
     */
    long backoff(int failures) {
        long most = failures > 8 ? MAX_BACKOFF : Math.min(MAX_BACKOFF, MIN_BACKOFF << failures);
        return most / 2 + random.nextLong(most / 2);
    }

    /**
     * Returns whether at least one peer is connected, and every other peer has been tried without
     * success.
     */
    boolean isExplored() {
        boolean open = false;
        for (Peer peer : peers.values()) {
            open |= peer.state == LinkState.OPEN;
            if (peer.state == LinkState.DIALING
                    || peer.state == LinkState.CLOSED && peer.failures == 0) {
                return false;
            }
        }
        return open;
    }

    private static void setState(Peer peer, LinkState state, long now) {
        peer.state = state;
        peer.since = now;
    }
}
