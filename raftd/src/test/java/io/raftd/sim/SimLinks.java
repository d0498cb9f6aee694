package io.raftd.sim;

import static java.util.Objects.requireNonNull;

import io.raftd.node.NodeStatus;
import io.raftd.node.port.Input;
import io.raftd.node.port.PeerHealth;
import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.raft.model.Message;
import io.raftd.raft.model.ReplicaId;
import io.raftd.transport.PeerLinks;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The connections that one simulated process opens to its peers, in runs with an operator. As in
 * the real transport, a connection leads to an address, is refused by the wrong replica, and closes
 * after two seconds of silence.
 */
final class SimLinks {
    private static final long TICK = SimPlan.SECOND / 4;
    private static final int MAX_SILENT_TICKS = 8;
    private static final int REPEAT_TICKS = 8;

    private final Simulator world;
    private final SimNode machine;
    private final Incarnation owner;
    private final Map<ReplicaId, Link> links = new TreeMap<>();
    private int ticks;

    private static final class Link {
        final ReplicaId peer;
        String address;

        /** The peer's address in the configuration, or null if it is no member. */
        @Nullable
        String configured;

        @Nullable
        String announced;

        @Nullable
        Incarnation open;

        @Nullable
        String problem;

        @Nullable
        PeerHealth reported;

        int silentTicks;

        Link(ReplicaId peer, String address) {
            this.peer = peer;
            this.address = address;
        }

        void redirect(String next) {
            if (!next.equals(address)) {
                address = next;
                open = null;
                problem = null;
            }
        }
    }

    SimLinks(Simulator world, SimNode machine, Incarnation owner) {
        this.world = world;
        this.machine = machine;
        this.owner = owner;
        world.events().after(TICK, this::tick);
    }

    void connect(List<Member> members) {
        Set<ReplicaId> former = new HashSet<>(links.keySet());
        for (Member member : members) {
            former.remove(member.replica());
            Link link = links.computeIfAbsent(
                    member.replica(), peer -> new Link(peer, member.address()));
            if (!member.address().equals(link.configured)) {
                link.open = link.configured == null ? null : link.open;
                link.configured = member.address();
                link.redirect(member.address());
                dialSoon(link);
            }
        }
        former.forEach(peer -> requireNonNull(links.get(peer)).configured = null);
        reportHealth();
    }

    boolean carries(Message message) {
        Link link = links.get(message.to());
        return isOpen(message.to())
                || link != null && PeerLinks.followsTheSender(message) && canCallBack(link);
    }

    private boolean canCallBack(Link link) {
        String actual = world.node(link.peer.node()).address();
        return isCalling(link)
                && (actual.equals(link.announced) || actual.equals(storedAddress(link)))
                && !link.address.equals(actual);
    }

    /** Returns where the peer's own configuration has it, or null. */
    private @Nullable String storedAddress(Link link) {
        NodeStatus caller = world.node(link.peer.node()).status();
        Configuration own = caller == null ? null : caller.membership().configuration();
        Member stored = own == null ? null : own.member(link.peer);
        return stored == null ? null : stored.address();
    }

    private boolean answersMovedLeader(Link link) {
        return link.peer.equals(requireNonNull(owner.status()).leader())
                && canCallBack(link)
                && !world.network()
                        .isCut(machine.endpoint(), world.node(link.peer.node()).endpoint());
    }

    private boolean isOpen(ReplicaId peer) {
        Link link = links.get(peer);
        return link != null && link.open != null && link.open.isAlive();
    }

    /** See {@link io.raftd.transport.PeerLinks#moved}. */
    @Nullable
    String moved(ReplicaId peer, String address) {
        Link link = links.get(peer);
        if (link == null || link.configured == null) {
            return peer + " is not a peer of this node";
        }
        if (isOpen(peer) && !link.address.equals(address)) {
            return peer.node() + " answers at " + link.address;
        }
        link.redirect(address);
        dialSoon(link);
        return null;
    }

    /** See {@link io.raftd.transport.PeerLinks#problems}. */
    Map<Member, String> problems() {
        Map<Member, String> problems = new LinkedHashMap<>();
        links.forEach((peer, link) -> {
            if ((link.configured != null || isUnansweredCaller(link)) && !isOpen(peer)) {
                problems.put(
                        new Member(peer, link.address),
                        Objects.requireNonNullElse(link.problem, "no answer yet"));
            }
        });
        return problems;
    }

    private boolean isUnansweredCaller(Link link) {
        return link.problem != null
                && isCalling(link)
                && requireNonNull(owner.status()).leader() == null;
    }

    /** See {@link Transport#connections}. */
    List<Member> connections() {
        List<Member> all = new ArrayList<>();
        for (Link link : links.values()) {
            if (link.configured != null && isOpen(link.peer)) {
                all.add(new Member(link.peer, link.address));
            }
            if (link.announced != null && isCalling(link)) {
                all.add(new Member(link.peer, link.announced));
            }
        }
        return all.stream().distinct().toList();
    }

    /**
     * To save turns, a report is repeated only to a node with the autopilot, and to the leader if
     * it has a fault.
     */
    private void reportHealth() {
        if (owner.status() == null || machine.isPaused()) {
            return;
        }
        PeerHealth health = PeerHealth.of(
                owner.status().alarms().diskStalledMs() > 0, problems().keySet(), connections());
        boolean hasFault = health.diskStalled() || !health.unreached().isEmpty();
        boolean isDue = ticks % REPEAT_TICKS == 0;
        links.forEach((peer, link) -> {
            if ((isOpen(peer) ? link.silentTicks == 0 : answersMovedLeader(link))
                    && (!health.equals(link.reported)
                            || isDue && world.node(peer.node()).commandLine().hasAutopilot()
                            || hasFault && world.leader() == world.node(peer.node()))) {
                link.reported = health;
                requireNonNull(world.node(peer.node()).process())
                        .offer(new Input.Reported(owner.recovered().self(), health));
            }
        });
    }

    List<Member> elsewhere() {
        return links.values().stream()
                .filter(link -> link.configured != null
                        && link.announced != null
                        && isCalling(link)
                        && !link.announced.equals(link.configured))
                .map(link -> new Member(link.peer, link.announced))
                .toList();
    }

    private boolean isCalling(Link link) {
        SimNode peer = world.node(link.peer.node());
        return peer.isUp()
                && !peer.isPaused()
                && peer.commandLine().advertised().equals(link.announced)
                && requireNonNull(peer.process()).recovered().self().equals(link.peer)
                && requireNonNull(peer.process())
                        .wire()
                        .links()
                        .isOpen(owner.recovered().self());
    }

    private void tick() {
        if (owner.isAlive()) {
            ticks++;
            links.values().forEach(this::check);
            reportHealth();
            world.events().after(TICK, this::tick);
        }
    }

    private void dialSoon(Link link) {
        world.events().after(5 * SimPlan.MILLISECOND, () -> {
            if (!isOpen(link.peer)) {
                check(link);
            }
        });
    }

    private void check(Link link) {
        if (!owner.isAlive() || machine.isPaused()) {
            return;
        }
        SimNode there = world.nodeAt(link.address);
        if (there != null && !world.nodes().contains(there)) {
            fail(link, "refused, MISMATCH: this is a node of another cluster");
            return;
        }
        if (there != null
                && there.isUp()
                && (there.isPaused()
                        || world.network().isCut(machine.endpoint(), there.endpoint()))) {
            if (++link.silentTicks > MAX_SILENT_TICKS) {
                fail(link, "connection timed out");
            }
            return;
        }
        link.silentTicks = 0;
        NodeStatus status = there == null ? null : there.status();
        ReplicaId self = owner.recovered().self();
        if (there == null
                || status == null
                || there.process() == null
                || !there.process().isAlive()) {
            fail(link, "Connection refused");
        } else if (!status.self().equals(link.peer) || status.cluster() == null) {
            fail(link, "refused, MISMATCH: this is " + status.self());
        } else if (there.hasRemoved(self)) {
            fail(link, "refused, REMOVED");
            machine.notifyRemoved(self, there);
        } else if (link.open != there.process()) {
            link.open = there.process();
            link.problem = null;
            owner.met(link.peer, there.capabilities());
            link.open.met(self, machine.capabilities());
            link.open.wire().links().calledBy(self, machine.commandLine().advertised());
            link.reported = null;
            reportHealth();
        }
    }

    private void fail(Link link, String why) {
        link.open = null;
        link.problem = why;
        if (link.configured == null && link.announced != null && isCalling(link)) {
            String stored = storedAddress(link);
            link.redirect(
                    stored != null && link.address.equals(link.announced)
                            ? stored
                            : link.announced);
        }
    }

    private void calledBy(ReplicaId peer, String address) {
        Link link = links.computeIfAbsent(peer, unknown -> new Link(peer, address));
        link.announced = address;
        if (link.configured == null) {
            link.redirect(address);
        }
        dialSoon(link);
    }
}
