package io.raftd.node.autopilot;

import io.raftd.node.port.BootstrapMessage;
import io.raftd.node.port.BootstrapMessage.Application;
import io.raftd.node.port.BootstrapMessage.Condition;
import io.raftd.node.port.BootstrapMessage.Referral;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.node.port.Transport;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.text.Advice;
import io.raftd.text.HostPort;
import io.raftd.text.Phrases;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds the members of the local node's cluster, and sends them the node's {@link Application}. An
 * application asks the leader to change the node's membership without an operator, for example to
 * admit the node. A member answers with a {@link Referral}, which lists further addresses of the
 * cluster and says what the leader is doing about the application.
 *
 * <p>The search starts from the addresses on the command line (the "seeds"). It adds the addresses
 * that referrals list, and those of members that send their own applications to this node. A
 * learned address or a referral is forgotten after a few seconds unless it is received again.
 */
public final class Discovery {
    static final long TICK_MS = 500;

    private final Member self;
    private final PeerCapabilities capabilities;
    private final List<String> seeds;
    private final Transport transport;
    private final Recent<String, String> learned = new Recent<>();
    private final Recent<ReplicaId, Referral> referrals = new Recent<>();
    private long tickAt;

    public Discovery(
            Member self,
            PeerCapabilities capabilities,
            List<String> seeds,
            Transport transport,
            long now) {
        this.self = self;
        this.capabilities = capabilities;
        this.seeds = seeds;
        this.transport = transport;
        tickAt = now;
    }

    /**
     * Learns addresses from a referral, or from a member's own application. Messages from other
     * clusters are ignored.
     *
     * @param cluster the id of the cluster that this node's data belongs to, or null if the node
     *     has no data and so accepts any cluster
     */
    public void receive(BootstrapMessage message, @Nullable UUID cluster) {
        if (message instanceof Referral r
                && r.to().equals(self.replica())
                && (cluster == null || cluster.equals(r.cluster()))) {
            referrals.put(r.from(), r);
            r.addresses().forEach(address -> learned.put(address, address));
        } else if (message instanceof Application a
                && a.cluster() != null
                && (cluster == null || cluster.equals(a.cluster()))) {
            learned.put(a.address(), a.address());
        }
    }

    /**
     * Returns whether the next tick is due, which happens at most once per {@link #TICK_MS}. If it
     * is due, this method also forgets the learned addresses and referrals that have not been
     * received again for a few seconds. The caller should then repeat its application, if it still
     * needs a change of membership.
     *
     * @param now the current time in ns
     */
    public boolean tick(long now) {
        if (now - tickAt < 0) {
            return false;
        }
        tickAt = now + TICK_MS * 1_000_000;
        learned.tick();
        referrals.tick();
        return true;
    }

    public long nextTick() {
        return tickAt;
    }

    /**
     * Sends this node's application to the addresses from the command line, to those that it has
     * learned since, and to those in {@code more}.
     */
    public void sendApplications(@Nullable UUID cluster, Condition condition, List<String> more) {
        Set<String> addresses = new LinkedHashSet<>(learned.values());
        addresses.addAll(more);
        addresses.addAll(seeds);
        send(application(cluster, condition), addresses);
    }

    void send(Application application, Collection<String> addresses) {
        addresses.stream()
                .filter(address -> !HostPort.same(address, self.address()))
                .forEach(address -> transport.send(address, application));
    }

    /**
     * Returns this node's application. It lists the members whose referrals have arrived, which
     * proves to those members that their messages reach this node. If members of more than one
     * cluster answer, the list is left empty, so that none of those clusters admits the node.
     */
    Application application(@Nullable UUID cluster, Condition condition) {
        List<ReplicaId> heard = clusters().size() > 1
                ? List.of()
                : referrals.values().stream().map(Referral::from).toList();
        return new Application(
                self.replica(), self.address(), cluster, condition, capabilities, heard);
    }

    private List<String> clusters() {
        return referrals.values().stream()
                .map(r -> r.cluster().toString())
                .distinct()
                .toList();
    }

    /**
     * Returns whether the leader has permitted this node to set its damaged files aside and fetch
     * the data again.
     */
    public boolean mayRebuild() {
        return referrals.values().stream().anyMatch(Referral::rebuild);
    }

    /**
     * Returns a message for the operator that says what is happening with this node's application.
     * It is taken from the members' referrals, preferably the leader's, and is null if no referral
     * has a message. If members of several clusters answer, the message reports that conflict
     * instead.
     */
    public @Nullable Advice status() {
        if (clusters().size() > 1) {
            return Advice.of(
                    "this node has received answers from different clusters: "
                            + Phrases.and(clusters()),
                    "stop the wrong cluster, or give this node the addresses of only one cluster");
        }
        return referrals.values().stream()
                .filter(r -> !r.status().equals(Advice.NONE))
                .max((a, b) -> Boolean.compare(a.leads(), b.leads()))
                .map(Referral::status)
                .orElse(null);
    }
}
