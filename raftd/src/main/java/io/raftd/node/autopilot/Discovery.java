package io.raftd.node.autopilot;

import io.raftd.node.port.BootstrapMessage;
import io.raftd.node.port.BootstrapMessage.Application;
import io.raftd.node.port.BootstrapMessage.Condition;
import io.raftd.node.port.BootstrapMessage.Referral;
import io.raftd.node.port.PeerCapabilities;
import io.raftd.node.port.Transport;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.ReplicaId;
import io.raftd.text.Phrases;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds a node's cluster, and applies to its members. It starts from the addresses on the command
 * line, and adds those that members name or call from.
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

    /** {@code cluster} is that of this node's data, or null if it has none. */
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

    /** Returns whether a tick has passed. If so, the caller applies if it needs something. */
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

    /** Sends an application to every address that this node knows, and to {@code more}. */
    public void sendApplications(@Nullable UUID cluster, Condition condition, List<String> more) {
        Set<String> addresses = new LinkedHashSet<>(learned.values());
        addresses.addAll(more);
        addresses.addAll(seeds);
        send(application(cluster, condition), addresses);
    }

    void send(Application application, Collection<String> addresses) {
        addresses.stream()
                .filter(address -> !address.equals(self.address()))
                .forEach(address -> transport.send(address, application));
    }

    /** While two clusters answer, it confirms to neither that it hears them, so none admits it. */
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

    /** Returns whether the leader lets this node set its damaged files aside. */
    public boolean mayRebuild() {
        return referrals.values().stream().anyMatch(Referral::rebuild);
    }

    /** Returns what the members say of this node's application, or null if they say nothing. */
    public @Nullable String status() {
        if (clusters().size() > 1) {
            return "the clusters " + Phrases.and(clusters())
                    + " both answer; next: stop one, or list the addresses of only one";
        }
        return referrals.values().stream()
                .filter(r -> !r.status().isEmpty())
                .max((a, b) -> Boolean.compare(a.leads(), b.leads()))
                .map(Referral::status)
                .orElse(null);
    }
}
