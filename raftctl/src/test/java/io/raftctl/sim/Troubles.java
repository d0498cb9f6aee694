package io.raftctl.sim;

import static io.raftd.sim.SimPlan.MILLISECOND;
import static io.raftd.sim.SimPlan.SECOND;

import io.raftd.names.MemberState;
import io.raftd.node.StateBudget;
import io.raftd.raft.model.Event;
import io.raftd.sim.DiskFaults;
import io.raftd.sim.SeededRandom;
import io.raftd.sim.SimNode;
import io.raftd.sim.Simulator;
import io.raftd.sim.files.FreeSpace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Breaks the machines and links of a simulated cluster. Each trouble lasts until it is mended. */
final class Troubles {
    /** The time that raftctl has to notice a fault. */
    static final long GRACE = 10 * SECOND;

    enum Kind {
        CRASH,
        DESTRUCTION,
        PAUSE,
        FREEZE,
        ONE_WAY_LINK,
        CUT_LINK,
        ISOLATION,
        PARTITION,
        SLOW_LINKS,
        HUNG_DISK,
        SLOW_DISK,
        FULL_DISK,
        WIPE,
        DAMAGE,
        NEW_ADDRESS,
        SWAPPED_ADDRESSES,
        REUSED_ADDRESS,
        SMALL_HEAP,
        CLOCK_JUMP
    }

    /** One direction between two machines that is cut, or else slow. */
    record BadLink(SimNode from, SimNode to, boolean cut, Runnable mend) {
        boolean touches(SimNode node) {
            return from == node || to == node;
        }
    }

    private final Simulator world;
    private final SeededRandom random;
    private final List<BadLink> links = new ArrayList<>();
    private final Set<SimNode> destroyed = new HashSet<>();
    private final Set<SimNode> scrapped = new HashSet<>();
    private final Set<Kind> seen = EnumSet.noneOf(Kind.class);
    private long changedAt = -GRACE;
    private long actedAt = -GRACE;
    private long committedThen;
    private int nextPort = 8001;

    Troubles(Simulator world) {
        this.world = world;
        random = world.random().fork("troubles");
        world.observe((node, event) -> {
            if (event instanceof Event.AutopilotActed) {
                actedAt = world.events().now();
                committedThen = world.invariants().committedIndex();
            }
        });
    }

    List<BadLink> links() {
        return links;
    }

    Set<Kind> seen() {
        return seen;
    }

    /** Returns whether nothing has failed since ten seconds before this time. */
    boolean wereSteadyAt(long time) {
        return changedAt + GRACE <= time;
    }

    /** Returns whether an autopilot has changed something around this time or since. */
    boolean hasAutopilotActedSince(long time) {
        return actedAt + 5 * SECOND > time;
    }

    /**
     * Returns whether the nodes may still be connecting or catching up after an autopilot's step.
     */
    boolean hasAutopilotJustActed() {
        long now = world.events().now();
        return actedAt + SECOND / 2 > now
                || hasAutopilotActedSince(now)
                        && world.nodes().stream()
                                .map(SimNode::status)
                                .anyMatch(status -> status != null
                                        && status.cluster() != null
                                        && status.log().appliedIndex() < committedThen);
    }

    void awaitSteady() {
        world.events().run(changedAt + GRACE);
    }

    /** Returns whether the node's data directory will never serve again. */
    boolean isDestroyed(SimNode node) {
        return destroyed.contains(node);
    }

    void strike(Kind kind, SimNode node) {
        SimNode other = random.pick(world.nodes().stream()
                .filter(each -> each != node)
                .sorted(Comparator.comparing(each -> !each.isUp()))
                .limit(Math.max(1, world.size() - 3))
                .toList());
        world.timeline().add(node.id(), "trouble: " + kind + " (with " + other.id() + ")");
        seen.add(kind);
        changed();
        switch (kind) {
            case CRASH -> {
                if (random.withProbability(0.5)) {
                    node.kill();
                } else {
                    node.losePower();
                }
            }
            case DESTRUCTION -> destroy(node);
            case PAUSE -> node.pause();
            case FREEZE -> freeze();
            case ONE_WAY_LINK -> cut(node, other);
            case CUT_LINK -> {
                cut(node, other);
                cut(other, node);
            }
            case ISOLATION -> isolate(node);
            case PARTITION -> partition();
            case SLOW_LINKS -> slowLinksTo(node);
            case HUNG_DISK -> node.hangDisk(true);
            case SLOW_DISK ->
                node.slowDisk(random.pick(List.of(50, 300, 1000, 5000)) * MILLISECOND, () -> {});
            case FULL_DISK -> node.files().space().setFree(0);
            case WIPE -> startEmpty(node);
            case DAMAGE -> damage(node);
            case NEW_ADDRESS -> moveAway(random.withProbability(0.2) ? running() : List.of(node));
            case SWAPPED_ADDRESSES ->
                rotate(random.withProbability(0.4) ? running() : List.of(node, other));
            case REUSED_ADDRESS -> reuseAddressOf(node);
            case SMALL_HEAP -> {
                long limit = random.between(20_000, 60_000);
                node.heap(new StateBudget(limit, false, limit));
                restartAt(node, node.address());
            }
            case CLOCK_JUMP -> node.clocks().wallOffset(random.between(-3_600_000, 3_600_000));
        }
    }

    /** Crashes, pauses or isolates a node, and returns what ends that. */
    Runnable strikeForAWhile(SimNode node) {
        Kind kind = random.pick(List.of(Kind.CRASH, Kind.PAUSE, Kind.ISOLATION));
        strike(kind, node);
        return () -> {
            changed();
            switch (kind) {
                case CRASH -> node.startIfDown();
                case PAUSE -> node.resume();
                default -> mendLinks(List.of(node));
            }
        };
    }

    /** Notes a fault, for which raftctl has its time of grace. */
    void changed() {
        changedAt = Math.max(changedAt, world.events().now());
    }

    /** Ends the troubles that a healthy cluster can still have. */
    void mendAll() {
        for (SimNode node : world.nodes()) {
            mendLinks(List.of(node));
            node.hangDisk(false);
            node.resetDisk();
            node.files().space().setFree(FreeSpace.AMPLE);
            if (node.hasSmallHeap() || !node.commandLine().advertised().equals(node.address())) {
                node.heap(null);
                advertise(node, null);
            }
        }
    }

    private List<SimNode> running() {
        return world.nodes().stream().filter(SimNode::isUp).toList();
    }

    /** Halts some nodes for a while. As they wake, they read the messages that have waited. */
    private void freeze() {
        for (SimNode node : running()) {
            if (random.withProbability(0.6)) {
                long time = random.between(SECOND, 8 * SECOND);
                changedAt = Math.max(changedAt, world.events().now() + time);
                node.pause();
                world.events().after(time, node::resume);
            }
        }
    }

    private void destroy(SimNode node) {
        node.losePower();
        destroyed.add(node);
    }

    private void cut(SimNode from, SimNode to) {
        links.add(new BadLink(
                from,
                to,
                true,
                world.network()
                        .addObstacle(
                                (a, b, message) -> a == from.endpoint() && b == to.endpoint(),
                                () -> {})));
    }

    private void isolate(SimNode node) {
        int directions = 1 + random.below(3);
        for (SimNode other : world.nodes()) {
            if (other != node) {
                obstruct(node, other, directions);
            }
        }
    }

    private void partition() {
        int count = 2 + random.below(2);
        List<Integer> sides =
                Stream.generate(() -> random.below(count)).limit(world.size()).toList();
        for (SimNode from : world.nodes()) {
            for (SimNode to : world.nodes()) {
                if (!sides.get(from.endpoint()).equals(sides.get(to.endpoint()))) {
                    cut(from, to);
                }
            }
        }
    }

    /** Cuts the link to the other machine (1), the one from it (2), or both (3). */
    void obstruct(SimNode node, SimNode other, int directions) {
        changed();
        if ((directions & 1) != 0) {
            cut(node, other);
        }
        if ((directions & 2) != 0) {
            cut(other, node);
        }
    }

    /** Destroys a machine for good, so that no node starts under its id again. */
    void scrap(SimNode node) {
        strike(Kind.DESTRUCTION, node);
        scrapped.add(node);
    }

    boolean isScrapped(SimNode node) {
        return scrapped.contains(node);
    }

    List<String> newAddresses(int count) {
        return new ArrayList<>(Stream.generate(this::newAddress).limit(count).toList());
    }

    private String newAddress() {
        return "127.0.0.1:" + nextPort++;
    }

    private void slowLinksTo(SimNode node) {
        int rate = (int) random.between(6000, 20_000);
        for (SimNode from : world.nodes()) {
            if (from != node) {
                links.add(new BadLink(
                        from,
                        node,
                        false,
                        world.network().narrow(from.endpoint(), node.endpoint(), rate, () -> {})));
            }
        }
    }

    private void damage(SimNode node) {
        if (node.status() != null
                && node.status().state() == MemberState.MEMBER
                && !node.files().space().isFull()) {
            DiskFaults.rot(node, random);
        }
    }

    /** No node starts before all have moved, because it would not be told the new addresses. */
    void moveAway(List<SimNode> nodes) {
        List<SimNode> ran = nodes.stream().filter(SimNode::isUp).toList();
        nodes.forEach(node -> node.move(newAddress()));
        ran.forEach(SimNode::startIfDown);
    }

    void rotate(List<SimNode> nodes) {
        List<String> addresses = nodes.stream().map(SimNode::address).toList();
        for (int i = 0; i < nodes.size(); i++) {
            restartAt(nodes.get(i), addresses.get((i + 1) % nodes.size()));
        }
    }

    private void reuseAddressOf(SimNode node) {
        SimNode spare = world.nodes().get(world.size() - 1);
        destroy(node);
        if (spare.starts() == 0 && spare != node) {
            rotate(List.of(node, spare));
            startEmpty(spare);
        }
    }

    private void restartAt(SimNode node, String address) {
        boolean ran = node.isUp();
        node.move(address);
        if (ran) {
            node.startIfDown();
        }
    }

    /** Restarts a node with this {@code --advertise}, or with none. */
    void advertise(SimNode node, @Nullable String address) {
        changed();
        node.commandLine().advertise(address);
        restartAt(node, node.address());
    }

    void startEmpty(SimNode node) {
        destroyed.remove(node);
        node.loseDisk();
    }

    /** Mends the links between these machines, or all links of a single one. */
    void mendLinks(List<SimNode> nodes) {
        for (BadLink link : List.copyOf(links)) {
            if (nodes.stream().filter(link::touches).count() >= Math.min(2, nodes.size())) {
                link.mend.run();
                links.remove(link);
            }
        }
    }
}
