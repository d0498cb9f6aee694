package io.raftd.client;

import com.google.protobuf.ByteString;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.MemberInfo;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Welcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What a client knows of the ways to a cluster's nodes, and of who leads. Pure; outlives the
 * requests that use it.
 */
final class RoutingTable {
    private static final long MIN_BACKOFF = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long MAX_BACKOFF = TimeUnit.MILLISECONDS.toNanos(250);

    private final Map<Endpoint, Peer> peers = new LinkedHashMap<>();
    private final SplittableRandom random;
    private final ClusterChoice choice;
    private long firstNamedAt;
    /** As the cluster's nodes last told. */
    private List<Endpoint> members = List.of();

    private @Nullable Peer leader;
    private long clusterTimeMs;

    /**
     * A route over the endpoints given, none of them dialled; the seed is for the jitter of its
     * delays.
     */
    RoutingTable(List<Endpoint> endpoints, long seed) {
        this(endpoints, ByteString.EMPTY, seed);
    }

    /** As above, to the nodes of that cluster only, unless it is empty. */
    RoutingTable(List<Endpoint> endpoints, ByteString cluster, long seed) {
        random = new SplittableRandom(seed);
        choice = new ClusterChoice(endpoints, cluster);
        for (Endpoint endpoint : endpoints) {
            peers.putIfAbsent(endpoint, new Peer(endpoint));
        }
    }

    /** One endpoint, and the way to it. */
    static final class Peer {
        final Endpoint endpoint;
        /** The node's id, empty while nobody has told it. */
        String node = "";
        /** Of the node that last answered, empty while none has. */
        ByteString disk = ByteString.EMPTY;
        /** Of the node that last answered, empty while it has none. */
        ByteString cluster = ByteString.EMPTY;

        Way way = Way.CLOSED;
        /** When the way last changed. */
        long since;
        /** Not dialled again before. */
        long redialAt = Long.MIN_VALUE;

        int failures;
        ErrorCode failure = ErrorCode.UNREACHABLE;
        String cause = "not dialled";

        Peer(Endpoint endpoint) {
            this.endpoint = endpoint;
        }

        /**
         * Whether the node itself has said, since a given time, that it will not talk to this
         * client, so that dialling again is of no use.
         */
        boolean isBarred(long from) {
            return way == Way.CLOSED
                    && since >= from
                    && (failure == ErrorCode.MISMATCH || failure == ErrorCode.DENIED);
        }

        boolean mayDial(long now) {
            return way == Way.CLOSED && redialAt <= now;
        }

        /** Whether the node behind it is that one, on that disk where it is known. */
        boolean leadsTo(String otherNode, ByteString otherDisk) {
            return node.equals(otherNode)
                    && (disk.isEmpty() || otherDisk.isEmpty() || disk.equals(otherDisk));
        }

        /** Why the way is not open. */
        String cause() {
            return way == Way.CLOSED || failures > 0 ? cause : "no welcome yet";
        }
    }

    /** How far a connection is. */
    enum Way {
        CLOSED,
        DIALING,
        OPEN
    }

    Collection<Peer> peers() {
        return peers.values();
    }

    Peer peer(Endpoint endpoint) {
        Peer peer = peers.get(endpoint);
        if (peer == null) {
            peer = new Peer(endpoint);
            peers.put(endpoint, peer);
        }
        return peer;
    }

    /** The peer with this node id or address, an open one if there are several. */
    @Nullable
    Peer find(String name) {
        Peer found = null;
        for (Peer peer : peers.values()) {
            boolean matches = peer.node.equals(name) || peer.endpoint.toString().equals(name);
            if (matches && (found == null || peer.way == Way.OPEN && !isForeign(peer))) {
                found = peer;
            }
        }
        return found;
    }

    /** Who leads, as far as is known. */
    @Nullable
    Peer leader() {
        return leader;
    }

    /** The newest cluster time heard, in ms. */
    long clusterTimeMs() {
        return clusterTimeMs;
    }

    /** A node has told the cluster time. */
    void clusterTime(Endpoint from, long ms) {
        if (ms > clusterTimeMs && !isForeign(peer(from))) {
            clusterTimeMs = ms;
        }
    }

    /** A connection is being made. */
    void dialing(Endpoint to, long now) {
        turn(peer(to), Way.DIALING, now);
    }

    /** The id of the cluster that the requests go to; empty while no node named one. */
    ByteString cluster() {
        return choice.chosen();
    }

    /** Whether the way leads to a node of another cluster. */
    boolean isForeign(Peer peer) {
        return peer.way == Way.OPEN && choice.isForeign(peer.cluster);
    }

    /** Why a node of another cluster is none of this route's. */
    String mismatch(String node, ByteString other) {
        return node + " belongs to another cluster, " + ClusterChoice.name(other) + ", not to "
                + ClusterChoice.name(choice.chosen());
    }

    /** Why a node that says so is none of this route's; null when it is one. */
    @Nullable
    String mismatch(Welcome welcome) {
        return choice.isForeign(welcome.getCluster())
                ? mismatch(welcome.getNode(), welcome.getCluster())
                : null;
    }

    /**
     * Whether an endpoint that is being dialled may show that another cluster is meant: it is no
     * address of a member.
     */
    boolean isClusterOpen() {
        if (choice.isFinal() || choice.chosen().isEmpty()) {
            return false;
        }
        for (Peer peer : peers.values()) {
            if (peer.way == Way.DIALING && choice.isUnexplained(peer.endpoint)) {
                return true;
            }
        }
        return false;
    }

    /** When a node first named a cluster. */
    long firstNamedAt() {
        return firstNamedAt;
    }

    /** Why no request can be sent, as nothing tells which of several clusters is meant; or null. */
    @Nullable
    String ambiguity() {
        return choice.isAmbiguous()
                ? "the endpoints lead to two clusters, " + choice.describe()
                        + ": give those of one cluster only, or its id with --cluster"
                : null;
    }

    /** A request goes out: from now on no other cluster will do. */
    void settle() {
        choice.settle();
    }

    /** Whether no other cluster will do. */
    boolean isSettled() {
        return choice.isFinal();
    }

    /** The node welcomed the connection. */
    void opened(Endpoint to, Welcome welcome, long now) {
        Peer peer = peer(to);
        turn(peer, Way.OPEN, now);
        peer.failures = 0;
        peer.node = welcome.getNode();
        peer.disk = welcome.getDisk();
        if (choice.chosen().isEmpty()) {
            firstNamedAt = now;
        }
        heard(to, welcome);
        if (welcome.hasLeader() && !choice.isForeign(welcome.getCluster())) {
            leader = learn(welcome.getLeader());
        }
    }

    /** What a node says of its cluster's members, as it welcomes a connection or later. */
    void heard(Endpoint from, Welcome welcome) {
        peer(from).cluster = welcome.getCluster();
        ByteString former = choice.chosen();
        choice.answered(from, welcome);
        if (!former.isEmpty() && !former.equals(choice.chosen())) {
            leader = null;
            clusterTimeMs = 0;
            choice.own().forEach(this::learnMembers);
        } else if (!choice.isForeign(welcome.getCluster())) {
            learnMembers(welcome);
        }
    }

    private void learnMembers(Welcome welcome) {
        clusterTimeMs = Math.max(clusterTimeMs, welcome.getClusterTimeMs());
        List<Endpoint> told = new ArrayList<>();
        for (MemberInfo member : welcome.getMembersList()) {
            Peer peer = learn(member);
            if (peer != null) {
                told.add(peer.endpoint);
            }
        }
        members = told;
    }

    /** Where the members are that the cluster's nodes last told of. */
    List<Endpoint> members() {
        return members;
    }

    /**
     * The connection could not be made ({@code UNREACHABLE}), was refused with the code, or ended
     * ({@code UNREACHABLE}).
     */
    void failed(Endpoint to, ErrorCode code, String cause, long now) {
        Peer peer = peer(to);
        turn(peer, Way.CLOSED, now);
        peer.failure = code;
        peer.cause = cause;
        peer.redialAt = now + backoff(peer.failures++);
        if (leader == peer) {
            leader = null;
        }
    }

    /**
     * Updates the leader from a NOT_LEADER or NO_LEADER answer. Returns false for other answers.
     */
    boolean followRedirect(Response response) {
        ErrorCode code = ErrorCode.of(response.getCode());
        if (code != ErrorCode.NOT_LEADER && code != ErrorCode.NO_LEADER) {
            return false;
        }
        leader = response.hasLeader() ? learn(response.getLeader()) : null;
        return true;
    }

    /**
     * The peer of a member; null when its address is none that can be dialled and no connection to
     * it is open.
     */
    private @Nullable Peer learn(MemberInfo member) {
        for (Peer peer : peers.values()) {
            if (peer.way == Way.OPEN
                    && !isForeign(peer)
                    && peer.leadsTo(member.getNode(), member.getDisk())) {
                return peer;
            }
        }
        Peer peer;
        try {
            peer = peer(Endpoint.parse(member.getAddress()));
        } catch (IllegalArgumentException notToBeDialled) {
            return null;
        }
        if (peer.node.isEmpty()) {
            peer.node = member.getNode();
        }
        return peer;
    }

    /**
     * The delay after so many failures in a row: doubling from 20 ms to 250 ms, each drawn from its
     * upper half.
     */
    long backoff(int failures) {
        long most = failures > 8 ? MAX_BACKOFF : Math.min(MAX_BACKOFF, MIN_BACKOFF << failures);
        return most / 2 + random.nextLong(most / 2);
    }

    /**
     * Whether some way is open and each other was tried, so that all there is to learn is known.
     */
    boolean isExplored() {
        boolean open = false;
        for (Peer peer : peers.values()) {
            open |= peer.way == Way.OPEN;
            if (peer.way == Way.DIALING || peer.way == Way.CLOSED && peer.failures == 0) {
                return false;
            }
        }
        return open;
    }

    private static void turn(Peer peer, Way way, long now) {
        peer.way = way;
        peer.since = now;
    }
}
