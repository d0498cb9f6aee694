package io.raftd.node;

import io.raftd.names.MemberState;
import io.raftd.node.NodeOptions.Listed;
import io.raftd.node.port.BootstrapMessage;
import io.raftd.node.port.BootstrapMessage.Admitted;
import io.raftd.node.port.BootstrapMessage.Application;
import io.raftd.node.port.BootstrapMessage.Bootstrapped;
import io.raftd.node.port.BootstrapMessage.Greeting;
import io.raftd.node.port.BootstrapMessage.Referral;
import io.raftd.node.port.Transport;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.ConfigurationCodec;
import io.raftd.raft.model.Entry;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Gets an empty node (a node without data) into a cluster. The node either takes part in forming a
 * new cluster or waits to be added to an existing cluster.
 *
 * <p>All nodes in the {@code --bootstrap} list send greetings to each other. Only the first node in
 * the list may form the cluster. That node waits until every listed node has reported three things:
 * it is empty, it has the same list, and it has heard from all the others. The first node then
 * picks a random cluster id and writes the first log entry (the genesis entry) to its own disk.
 * That entry holds each member's node id, address and disk id (the random id of its data
 * directory). Any node that has the entry sends it to the empty nodes that the entry names, and to
 * no other empty node.
 *
 * <p>A cluster keeps calling the addresses of its missing members. Nothing is formed until one
 * listed node has gone without such a call for a while, because otherwise all of them may be
 * members that have lost their disks.
 *
 * <p>A node that is added later starts with an empty log. The leader notifies that node once the
 * new configuration is committed.
 *
 * <p>One set of disks can never form two working clusters. Each cluster would need a majority of
 * the disks, so some disk would have to belong to both. But a disk joins at most one cluster,
 * because a node stores the cluster id before it acts as a member.
 */
final class Bootstrap {
    private static final long GREETING_INTERVAL = 100_000_000;

    private final ReplicaId self;
    private final NodeOptions options;
    private final Transport transport;
    private final List<String> list;
    private final Map<String, Greeting> heard = new TreeMap<>();
    private Advice hint;
    private boolean sawExistingCluster;
    private @Nullable Target target;
    private final long quietTime;
    private long quietFrom;
    private @Nullable String caller;
    private long greetAt;
    private boolean listens;

    /** Whether this node has heard from another for the first time since its last greeting. */
    private boolean hasNews;

    /**
     * The cluster to join. {@code genesis} is the cluster's first log entry, or null if this node
     * starts with an empty log.
     */
    record Target(UUID cluster, @Nullable Entry genesis) {}

    Bootstrap(ReplicaId self, NodeOptions options, Transport transport, long now) {
        this.self = self;
        this.options = options;
        this.transport = transport;
        this.greetAt = now;
        // A member gives up a silent connection within two election timeouts, and then dials at
        // least once in each.
        this.quietTime = options.knownNew()
                ? 0
                : 3 * Math.max(options.settings().electionTimeout(), 1_000_000_000);
        this.quietFrom = now + quietTime;
        this.list = options.bootstrap().stream().map(Listed::toString).toList();
        this.hint = list.isEmpty()
                ? Advice.of(
                        self.node() + " is not a member yet",
                        Step.run("member", "add", self.node(), options.address()))
                : waitingHint();
    }

    /** Notes that a cluster misses a member at this address. */
    void called(Application call) {
        if (call.cluster() != null && !options.knownNew()) {
            caller = call.address();
            quietFrom = greetAt + quietTime;
        }
    }

    /**
     * Returns whether a cluster may miss this node. Without the autopilot, a call holds until a
     * restart, because the operator may stop the caller in order to recover its data.
     */
    private boolean isMissed(long now) {
        return now - quietFrom < 0 || caller != null && !options.autopilot();
    }

    private boolean areAllMissed(long now) {
        return isMissed(now) && heard.values().stream().allMatch(Greeting::missed);
    }

    void receive(BootstrapMessage m) {
        switch (m) {
            case Bootstrapped b
            when lists(b.genesis(), self) -> target = new Target(b.cluster(), b.genesis());
            case Admitted a
            when a.admitted().equals(self) -> target = new Target(a.cluster(), null);
            case Application a when a.cluster() != null -> onExistingCluster(a, a.cluster());
            case Referral r -> onExistingCluster(r, r.cluster());
            case Greeting g when g.cluster() != null -> onExistingCluster(g, g.cluster());
            case Greeting g when !sawExistingCluster -> onGreeting(g);
            default -> {}
        }
    }

    private void onGreeting(Greeting g) {
        if (!isOwnList(g.bootstrap())) {
            hint = Advice.of(
                    g.from().node() + " at " + g.address()
                            + " was started with a different --bootstrap list: "
                            + String.join(",", g.bootstrap()),
                    "start all nodes with the same list");
        } else if (isListed(new Listed(g.from().node(), g.address()))) {
            if (heard.put(g.from().node(), g) == null) {
                hint = waitingHint();
                hasNews = true;
            }
        }
    }

    private boolean isOwnList(List<String> other) {
        return other.size() == list.size()
                && IntStream.range(0, list.size())
                        .allMatch(i -> options.bootstrap().get(i).is(other.get(i)));
    }

    private boolean isListed(Listed node) {
        return list.stream().anyMatch(node::is);
    }

    /** Handles a message from an existing cluster that does not know this data directory. */
    private void onExistingCluster(BootstrapMessage m, UUID cluster) {
        if (sawExistingCluster) {
            return;
        }
        sawExistingCluster = true;
        String node = self.node();
        hint = Advice.of(
                        m.from().node() + " is in cluster " + cluster
                                + ", but this node's data directory does not belong to that"
                                + " cluster",
                        Step.run("member", "add", node, options.address()))
                .then(Step.note("if " + node + " lost its disk:")
                        .command("member", "replace", node, node, options.address()));
    }

    static boolean lists(Entry genesis, ReplicaId replica) {
        return ConfigurationCodec.decode(genesis.payload()).member(replica) != null;
    }

    /**
     * Sends greetings if they are due. Returns the cluster to join, or null if there is none yet.
     */
    @Nullable
    Target turn(long now, long wallMillis, Supplier<UUID> ids) {
        if (target != null) {
            return target;
        }
        if (!listens) {
            // The port opens only just before the first turn.
            listens = true;
            quietFrom = now + quietTime;
        }
        if (hasNews || now - greetAt >= 0) {
            hasNews = false;
            greetAt = now + GREETING_INTERVAL;
            // A node that knows of a cluster withdraws its part in forming another.
            List<ReplicaId> ready = sawExistingCluster ? List.of(self) : replicas();
            sendToOthers(new Greeting(self, options.address(), null, list, ready, isMissed(now)));
        }
        return !areAllMissed(now) && mayFormCluster() ? formCluster(wallMillis, ids.get()) : null;
    }

    /**
     * Sends a durable first entry to the other listed nodes. One that misses it gets it in answer
     * to its next greeting.
     */
    void announce(UUID cluster, Entry genesis) {
        sendToOthers(new Bootstrapped(self, options.address(), cluster, genesis));
    }

    private void sendToOthers(BootstrapMessage message) {
        for (Listed peer : options.bootstrap()) {
            if (!peer.node().equals(self.node())) {
                transport.send(peer.address(), message);
            }
        }
    }

    /** Returns this replica and all replicas that it has heard from, sorted. */
    private List<ReplicaId> replicas() {
        List<ReplicaId> all = new ArrayList<>();
        all.add(self);
        heard.values().forEach(g -> all.add(g.from()));
        all.sort(Comparator.naturalOrder());
        return all;
    }

    /** Returns whether this node is the first in the list, which alone may form the cluster. */
    boolean isFirst() {
        return !list.isEmpty() && options.bootstrap().getFirst().node().equals(self.node());
    }

    private boolean mayFormCluster() {
        if (sawExistingCluster || !isFirst()) {
            return false;
        }
        List<ReplicaId> all = replicas();
        return all.size() == list.size()
                && heard.values().stream().allMatch(g -> g.heard().equals(all));
    }

    private Target formCluster(long wallMillis, UUID cluster) {
        List<Member> members = new ArrayList<>();
        for (Listed l : options.bootstrap()) {
            ReplicaId replica = l.node().equals(self.node())
                    ? self
                    : Objects.requireNonNull(heard.get(l.node())).from();
            members.add(new Member(replica, l.address()));
        }
        Configuration first =
                Configuration.of(members).atLevel(options.capabilities().featureLevel());
        Entry genesis = Entry.genesis(cluster, first, wallMillis);
        return new Target(cluster, genesis);
    }

    boolean foundsAlone() {
        return options.foundsAlone();
    }

    long nextTurn() {
        return greetAt;
    }

    MemberState state() {
        return sawExistingCluster || options.bootstrap().isEmpty()
                ? MemberState.WAITING
                : MemberState.FORMING;
    }

    /** Returns a message for the operator that says what the node is waiting for. */
    Advice hint() {
        if (caller != null
                && !sawExistingCluster
                && heard.size() + 1 == list.size()
                && areAllMissed(greetAt)) {
            return Advice.of(
                    "the cluster at " + caller
                            + " already has a member at every --bootstrap address, and reports"
                            + " those members as missing",
                    "to rejoin that cluster, restart the --bootstrap nodes with --join " + caller,
                    "to create a new cluster instead, stop the old cluster or remove those"
                            + " members from it, then restart the --bootstrap nodes");
        }
        List<String> silent = list.isEmpty() ? transport.silentSeeds() : List.of();
        return silent.isEmpty()
                ? hint
                : Advice.of(
                        self.node() + " is not a member yet, and no member answers at "
                                + Phrases.or(silent),
                        "start a member at that address, or restart " + self.node()
                                + " with a member's address in --join");
    }

    private Advice waitingHint() {
        return Advice.of(awaited());
    }

    private String awaited() {
        List<String> missing = options.bootstrap().stream()
                .filter(l -> !l.node().equals(self.node()) && !heard.containsKey(l.node()))
                .map(Listed::toString)
                .toList();
        Listed first = options.bootstrap().getFirst();
        if (!missing.isEmpty()) {
            return "waiting for " + Phrases.and(missing) + " to connect to " + self.node() + " at "
                    + options.address();
        }
        return first.node().equals(self.node())
                ? list.size() == 1
                        ? "checking whether an existing cluster counts this node as a member"
                        : "waiting for the other nodes to reach each other"
                : "waiting for " + first + " to form the cluster";
    }
}
