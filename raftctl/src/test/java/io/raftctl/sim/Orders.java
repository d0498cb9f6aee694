package io.raftctl.sim;

import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;

import io.raftd.raft.model.Configuration;
import io.raftd.raft.model.Member;
import io.raftd.sim.SeededRandom;
import io.raftd.sim.SimNode;
import io.raftd.sim.Simulator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Draws the operator's commands, whether they are wise or not. */
record Orders(Simulator world, Truth truth, Writer writer, SeededRandom random) {
    /** An address at which nothing listens. */
    static final String TYPO = "127.0.0.1:9";

    Order next() {
        SimNode node = world.leader() != null && random.withProbability(0.3)
                ? world.leader()
                : truth.machine(random.pick(truth.committed().members()));
        if (!waiting().isEmpty() && random.withProbability(0.5)) {
            return random.withProbability(0.5) ? add(joiner(), false) : replace(node, joiner());
        }
        return switch (random.below(13)) {
            case 0, 1, 2 ->
                new Order(
                        "member can-stop " + node.id(),
                        () -> true,
                        () -> truth.isSound()
                                && truth.hasName(node)
                                && (truth.voters().size() > 2
                                        || !truth.isVoter(node)
                                                && !isAboutToBeTheSecondVoter(node)),
                        node);
            case 3 -> leave("remove", node, () -> !truth.hasName(node));
            case 4 -> leave("demote", node, () -> truth.hasName(node) && !truth.isVoter(node));
            case 5, 6 -> add(joiner(), random.withProbability(0.25));
            case 7, 8 -> replace(node, joiner());
            case 9 -> reconfigure();
            case 10 -> restart(node);
            default -> small(node);
        };
    }

    private boolean isAboutToBeTheSecondVoter(SimNode node) {
        return truth.voters().size() == 1
                && truth.committed().current().staging().stream()
                        .anyMatch(replica -> replica.node().equals(node.id()));
    }

    private Order restart(SimNode subject) {
        List<Integer> starts = world.nodes().stream().map(SimNode::starts).toList();
        List<Member> members = truth.committed().members();
        return new Order(
                "restart --force --timeout 20s -- restart {id}",
                () -> truth.committed().members().stream()
                        .filter(now -> members.stream()
                                .map(Member::replica)
                                .anyMatch(now.replica()::equals))
                        .map(truth::machine)
                        .allMatch(node -> node.starts() > starts.get(node.endpoint())),
                () -> truth.isSound() && truth.voters().size() > 2,
                subject);
    }

    private Order small(SimNode node) {
        BooleanSupplier sound = () -> truth.isSound() && truth.hasName(node);
        BooleanSupplier soundVoter = () -> truth.isSound() && truth.isVoter(node);
        long committed = world.invariants().committedIndex();
        boolean voted = truth.configurations()
                .anyMatch(c -> c.members().stream()
                        .anyMatch(member ->
                                truth.machine(member) == node && c.isVoter(member.replica())));
        return switch (random.below(6)) {
            case 0 -> new Order("member promote " + node.id(), () -> votes(node), sound, node);
            case 1 ->
                new Order(
                        "wait --timeout 3s voter=" + node.id(),
                        () -> votes(node),
                        soundVoter,
                        node);
            case 2 ->
                new Order(
                        "wait --timeout 3s caught-up=" + node.id(),
                        () -> requireNonNull(node.lastStatus()).log().durableIndex() >= committed
                                && !node.isDiskHung(),
                        sound,
                        node);
            case 3 ->
                new Order(
                        "leader transfer " + node.id(),
                        () -> world.leader() == node,
                        soundVoter,
                        node);
            case 4 ->
                new Order(
                        "member update " + node.id() + " " + TYPO,
                        () -> truth.committed().members().stream()
                                .anyMatch(member -> member.address().equals(TYPO)),
                        () -> false,
                        node);
            default ->
                new Order(
                        "member update " + node.id() + " " + node.address(),
                        () -> !truth.answers(node)
                                || voted && isFoundWhileLeaving(node)
                                || truth.member(node) != null
                                        && requireNonNull(truth.member(node))
                                                .address()
                                                .equals(node.address()),
                        sound,
                        node);
        };
    }

    /** A leaving voter has no address to change. The others only stop trying its old one. */
    private boolean isFoundWhileLeaving(SimNode node) {
        var replica = requireNonNull(node.status()).self();
        return truth.configurations().anyMatch(c -> c.removed().contains(replica))
                && truth.world().nodes().stream()
                        .filter(truth::answers)
                        .flatMap(other -> other.unreached().stream())
                        .filter(tried -> tried.replica().equals(replica))
                        .allMatch(tried -> tried.address().equals(node.address()));
    }

    /** Exit 0 speaks of the disk that answers under a name. If none does, the name is enough. */
    private boolean votes(SimNode node) {
        return truth.answers(node)
                ? truth.isVoter(node)
                : truth.voters().stream().anyMatch(voter -> truth.machine(voter) == node);
    }

    private Order leave(String verb, SimNode node, BooleanSupplier holds) {
        return new Order(
                "member " + verb + " " + node.id(),
                holds,
                () -> truth.isSound()
                        && (truth.hasName(node) || verb.equals("remove"))
                        && (truth.voters().size() > 1 || !truth.isVoter(node)),
                node);
    }

    /** Returns a machine that waits to join, and starts a spare one if there is none. */
    SimNode joiner() {
        List<SimNode> empty = waiting();
        if (!empty.isEmpty()) {
            return random.pick(empty);
        }
        SimNode spare = world.nodes().get(world.size() - 2);
        spare = spare.starts() == 0 ? spare : world.nodes().get(world.size() - 1);
        if (spare.starts() == 0) {
            truth.troubles().startEmpty(spare);
            world.events().run(world.events().now() + SECOND / 10);
        }
        return spare;
    }

    Order add(SimNode node, boolean learner) {
        return new Order(
                "member add " + node.id() + " " + node.address() + (learner ? " --learner" : ""),
                () -> learner ? truth.member(node) != null && !truth.isVoter(node) : votes(node),
                () -> canJoin(node, null) && !(learner && truth.isVoter(node)),
                node);
    }

    private Order replace(SimNode drawn, SimNode successor) {
        SimNode old = truth.voters().stream()
                .filter(voter -> truth.machine(voter) == successor
                        || voter.address().equals(successor.address()))
                .map(truth::machine)
                .findFirst()
                .orElse(drawn);
        boolean votes = truth.voters().stream().anyMatch(voter -> truth.machine(voter) == old);
        return new Order(
                "member replace " + old.id() + " " + successor.id() + " " + successor.address(),
                () -> votes(successor) && (old == successor || !truth.hasName(old)),
                () -> votes && canJoin(successor, truth.voters().size() > 2 ? old : null),
                successor);
    }

    /**
     * Slow links are no excuse, unless a load keeps them full. {@code old} may be dead or wiped,
     * and so may an earlier disk of its successor.
     */
    private boolean canJoin(SimNode node, @Nullable SimNode old) {
        return truth.isSound(node)
                && !truth.committed()
                        .removed()
                        .contains(requireNonNull(node.status()).self())
                && truth.troubles().links().stream()
                        .allMatch(link -> !link.cut() && link.to() == node && writer.isIdle())
                && truth.committed().members().stream()
                        .allMatch(member -> truth.isSound(member)
                                || (truth.machine(member) == old
                                                || old != null
                                                        && truth.machine(member) == node
                                                        && !truth.committed()
                                                                .isVoter(member.replica()))
                                        && !truth.answers(member.replica())
                                        && truth.configurations()
                                                .noneMatch(Configuration::isJoint));
    }

    private Order reconfigure() {
        Set<SimNode> wanted = new LinkedHashSet<>();
        truth.committed().members().stream()
                .filter(member -> random.withProbability(0.7))
                .forEach(member -> wanted.add(truth.machine(member)));
        SimNode subject = wanted.isEmpty() || random.withProbability(0.5)
                ? joiner()
                : wanted.iterator().next();
        wanted.add(subject);
        return new Order(
                "member reconfigure "
                        + wanted.stream()
                                .map(node -> node.id() + "=" + node.address())
                                .collect(Collectors.joining(",")),
                () -> wanted.stream().allMatch(this::votes)
                        && truth.committed().members().size() == wanted.size(),
                () -> truth.isSound() && canJoin(subject, null),
                subject);
    }

    private List<SimNode> waiting() {
        return world.nodes().stream()
                .filter(node -> node.status() != null
                        && node.status().cluster() == null
                        && !node.damage().isDamaged())
                .toList();
    }
}
