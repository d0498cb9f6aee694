package io.raftctl.sim;

import static io.raftd.sim.SimPlan.MILLISECOND;
import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;

import io.raftd.raft.model.Event;
import io.raftd.raft.model.Member;
import io.raftd.sim.DiskFaults;
import io.raftd.sim.Judgements;
import io.raftd.sim.SeededRandom;
import io.raftd.sim.SimNode;
import io.raftd.sim.Simulator;
import io.raftd.sim.Violation;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/**
 * One seed of a cluster among neighbours, and among people who make mistakes. It may have grown
 * from one node, and all, some or none of its nodes have the autopilot. Some mishaps come with a
 * further trouble. The doctor must lead it back to health with all its sound members, or to
 * recovery if the quorum is gone.
 */
final class MistakenRun {
    private static final int ROUNDS = 2;

    /** In this time, an autopilot does all that it is going to do. */
    private static final long SETTLING = 25 * SECOND;

    enum Mishap {
        NEIGHBOUR,
        COPIED_ID,
        RUNNING_COPY,
        WRONG_ADVERTISE,
        FIREWALL,
        SUCCESSOR,
        DAMAGE,
        LONG_ABSENCE,
        OUTDATED_SEEDS,
        OLD_VOLUME,
        FROZEN_VOTER,
        DELETED_FILES,
        ROTTEN_LOG,
        DELETED_DIRECTORY
    }

    /** The mishaps that cost a replica. */
    private static final Set<Mishap> LOSSES = EnumSet.of(
            Mishap.SUCCESSOR,
            Mishap.OUTDATED_SEEDS,
            Mishap.OLD_VOLUME,
            Mishap.FROZEN_VOTER,
            Mishap.DELETED_DIRECTORY);

    private final Simulator world;
    private final SeededRandom random;
    private final Troubles troubles;
    private final Truth truth;
    private final Writer writer;
    private final Workstation raftctl;
    private final AdviceCheck advice;
    private final int size;
    private final double autopilots;
    private final HarmCheck harm;
    private int machinesInUse;
    private boolean troubled;
    private boolean recovered;

    MistakenRun(long seed, int lines) {
        random = new SeededRandom(seed).fork("mistaken");
        size = random.pick(List.of(3, 3, 3, 4, 5));
        machinesInUse = random.pick(List.of(1, 1, 2, size, size));
        autopilots = random.pick(List.of(0.0, 0.7, 1.0));
        world = Simulator.operated(
                OperatedRun.plan(seed, size + ROUNDS + 1, random),
                machinesInUse,
                autopilots,
                lines);
        troubles = new Troubles(world);
        truth = new Truth(world, troubles);
        writer = new Writer(world);
        raftctl = new Workstation(world, id -> {
            throw new AssertionError("nobody restarts " + id);
        });
        advice = new AdviceCheck(truth, writer, raftctl, random.fork("advice"));
        harm = HarmCheck.watch(truth);
        world.observe(MistakenRun::checkAddresses);
    }

    /** Runs the seed, and returns the mishaps in it. Throws if a promise is broken. */
    Set<Mishap> run() {
        Set<Mishap> seen = EnumSet.noneOf(Mishap.class);
        world.guarded(() -> {
            grow();
            for (int round = 0; round < ROUNDS && !recovered; round++) {
                Mishap mishap = random.pick(List.of(Mishap.values()));
                seen.add(mishap);
                survive(mishap);
            }
        });
        return seen;
    }

    private void grow() {
        Violation.unless(writer.commitsWithin(20 * SECOND), "the cluster does not form");
        write(random.pick(List.of(0, 5, 40)));
        while (machinesInUse < size) {
            addVoter(world.nodes().get(machinesInUse++));
        }
        if (random.withProbability(0.5)) {
            writer.load(300 * MILLISECOND, 20);
        }
        pause(2 * SECOND);
    }

    private void survive(Mishap mishap) {
        List<Member> voters = truth.voters();
        SimNode node =
                truth.machine(random.withProbability(0.3) ? voters.get(0) : random.pick(voters));
        world.timeline().add(node.id(), "mishap: " + mishap);
        troubled = false;
        switch (mishap) {
            case NEIGHBOUR -> giveAddressToANeighbour(node);
            case COPIED_ID -> startTwin(node);
            case RUNNING_COPY -> startCopies(node);
            case WRONG_ADVERTISE -> advertiseWrongly(node);
            case FIREWALL -> joinBehindAFirewall();
            case SUCCESSOR -> {
                troubles.scrap(node);
                addVoter(world.nodes().get(machinesInUse++));
            }
            case DAMAGE -> troubles.strike(Troubles.Kind.DAMAGE, node);
            case LONG_ABSENCE -> returnFarBehind(node);
            case OUTDATED_SEEDS -> wipeAfterAMove(node);
            case OLD_VOLUME -> mountOldVolume(node);
            case FROZEN_VOTER -> wakeAfterReplacement(node);
            case ROTTEN_LOG -> verifyRottenLog(node);
            case DELETED_FILES -> deleteFiles(node);
            case DELETED_DIRECTORY -> deleteDirectory(node);
        }
        if (!troubled) {
            mendWithMore();
        }
        for (Member voter : voters) {
            Violation.unless(
                    troubled
                            || LOSSES.contains(mishap) && truth.machine(voter) == node
                            || truth.committed().isVoter(voter.replica()),
                    "Help does harm: the sound %s has lost its vote",
                    voter);
        }
    }

    /** Follows the doctor, often after one more trouble. */
    private void mendWithMore() {
        troubled = random.withProbability(0.4);
        if (troubled) {
            troubles.strike(
                    random.pick(List.of(Troubles.Kind.values())),
                    truth.machine(random.pick(truth.voters().stream()
                            .filter(voter -> truth.answers(voter.replica()))
                            .toList())));
        }
        mend();
    }

    private void mend() {
        recovered = !advice.mend();
        if (recovered) {
            Violation.unless(troubled, "Advice leads to recovery");
            new RecoveryCheck(truth, raftctl).check();
        } else {
            troubles.mendAll();
            troubles.awaitSteady();
        }
    }

    /** The node of a new cluster that gets the address often has the old member's id too. */
    private void giveAddressToANeighbour(SimNode node) {
        String address = node.address();
        troubles.strike(Troubles.Kind.CRASH, node);
        troubles.moveAway(List.of(node));
        // An empty node whose seeds lead only to the neighbour is right to join that.
        List<String> seeds = new ArrayList<>(truth.addressesOfVoters());
        seeds.add(address);
        world.nodes().forEach(each -> each.commandLine().join(seeds));
        int founders = Math.max(2 + random.below(2), node.endpoint() + 1);
        List<String> addresses = troubles.newAddresses(world.size());
        addresses.set(
                random.withProbability(0.7) ? node.endpoint() : random.below(founders), address);
        Simulator neighbour = world.neighbour(addresses, founders, autopilots);
        if (random.withProbability(0.5)) {
            // The doctor meets the stranger while that is still empty.
            requireNonNull(neighbour.nodeAt(address)).startIfDown();
            mend();
        }
        for (SimNode founder : neighbour.nodes().subList(0, founders)) {
            world.events().after(random.below(SETTLING / 2), founder::startIfDown);
        }
        pause(SETTLING);
        Violation.unless(
                new Writer(neighbour).commitsWithin(10 * SECOND) && writer.commitsWithin(SECOND),
                "Clusters do not stay apart: one hinders the other");
        mendWithMore();
        neighbour.nodes().forEach(SimNode::kill);
    }

    private void startTwin(SimNode node) {
        SimNode twin = world.neighbour(troubles.newAddresses(world.size()), 0, autopilots)
                .node(node.id());
        twin.commandLine().join(world.founders().seeds());
        twin.startIfDown();
        raftctl.addEndpoint(twin.address());
        pause(random.below(SETTLING));
        mend();
        // Once the member fails, nothing tells its twin from its successor.
        twin.kill();
    }

    /** Copies of one node or of all run elsewhere, perhaps with the old {@code --advertise}. */
    private void startCopies(SimNode node) {
        Simulator staging = world.copies(troubles.newAddresses(world.size()), autopilots);
        List<Member> voters = truth.voters();
        List<SimNode> originals = random.withProbability(0.5)
                ? List.of(node)
                : voters.stream().map(truth::machine).toList();
        List<String> addresses = new ArrayList<>();
        for (SimNode original : originals) {
            SimNode copy = staging.node(original.id());
            copy.commandLine().advertise(random.withProbability(0.3) ? original.address() : null);
            copy.mount(original.files().image());
            addresses.add(copy.address());
        }
        pause(SECOND);
        if (random.withProbability(0.5)) {
            troubles.strike(Troubles.Kind.CRASH, node);
        }
        pause(random.below(SETTLING));
        String update =
                "member update " + node.id() + " " + staging.node(node.id()).address();
        for (String command : List.of("doctor", "kv put staging 1", update, "leader transfer")) {
            Workstation.Result result =
                    raftctl.run((command + " -e " + String.join(",", addresses)).split(" ", -1));
            Violation.unless(
                    result.exit() != 0 && result.json().toString().contains("a separate cluster"),
                    "A copy passes for the original: %s",
                    result);
        }
        Violation.unless(
                truth.voters().containsAll(voters),
                "A copy has changed the original's voters to %s",
                truth.voters());
        mend();
        staging.nodes().forEach(SimNode::kill);
    }

    private void advertiseWrongly(SimNode node) {
        troubles.advertise(node, Orders.TYPO);
        switch (random.below(4)) {
            case 0 ->
                troubles.strike(
                        random.pick(List.of(Troubles.Kind.ISOLATION, Troubles.Kind.CUT_LINK)),
                        node);
            case 1 ->
                world.nodes().stream()
                        .filter(peer -> peer != node)
                        .forEach(peer -> troubles.obstruct(node, peer, 2));
            case 2 -> {
                troubles.awaitSteady();
                raftctl.run("leader", "transfer", node.id());
                addVoter(world.nodes().get(machinesInUse++));
            }
            default -> world.timeline().add(node.id(), "has no further trouble");
        }
        pause(SETTLING);
        Violation.unless(
                world.nodes().stream()
                        .noneMatch(peer -> peer.unreached().stream()
                                .map(Member::address)
                                .anyMatch(Orders.TYPO::equals)),
                "Help does harm: a peer has given up the address that works");
    }

    private static void checkAddresses(SimNode node, Event event) {
        if (event instanceof Event.ConfigurationChanged changed) {
            Violation.unless(
                    changed.configuration().members().stream()
                            .noneMatch(member -> member.address().equals(Orders.TYPO)),
                    "Help does harm: %s stores an address at which nothing answers",
                    node.id());
        }
    }

    /** Whether the new node gets a vote or not, as many voters as before may then fail. */
    private void joinBehindAFirewall() {
        SimNode joining = world.nodes().get(machinesInUse++);
        List<SimNode> voters =
                new ArrayList<>(truth.voters().stream().map(truth::machine).toList());
        for (SimNode voter : voters) {
            if (voter != world.leader() && random.withProbability(0.7)) {
                troubles.obstruct(joining, voter, 1 + random.below(3));
            }
        }
        troubles.startEmpty(joining);
        pause(SETTLING);
        add(joining);
        int margin = (voters.size() - 1) / 2;
        for (int i = 0; i < margin; i++) {
            SimNode leader = world.leader();
            SimNode victim =
                    leader != null && random.withProbability(0.7) ? leader : random.pick(voters);
            voters.remove(victim);
            troubles.strike(Troubles.Kind.CRASH, victim);
        }
        Violation.unless(
                writer.commitsWithin(truth.commitBound()),
                "Help does harm: with %s, the cluster no longer survives the loss of %d",
                joining.id(),
                margin);
        mend();
        addVoter(joining);
    }

    private void returnFarBehind(SimNode node) {
        troubles.strike(Troubles.Kind.CRASH, node);
        write(random.pick(List.of(5, 120)));
        long missed = world.invariants().committedIndex();
        troubles.strike(Troubles.Kind.SLOW_LINKS, node);
        node.startIfDown();
        pause(Troubles.GRACE);
        Workstation.Result health = raftctl.run("health", "--local", "-e", node.address());
        Violation.unless(
                health.exit() != 0 || requireNonNull(node.status()).log().appliedIndex() >= missed,
                "The verdict is too good: %s lacks entry %d: %s",
                node.id(),
                missed,
                health);
        troubles.mendLinks(List.of(node));
        mend();
        health = raftctl.run("health", "--local", "-e", node.address());
        Violation.unless(health.exit() == 0, "The verdict faults a sound node: %s", health);
    }

    /** The node's list names addresses that some or all members have left. */
    private void wipeAfterAMove(SimNode node) {
        troubles.moveAway(truth.voters().stream()
                .map(truth::machine)
                .filter(voter -> voter != node && random.withProbability(0.8))
                .toList());
        troubles.changed();
        mend();
        troubles.strike(Troubles.Kind.WIPE, node);
    }

    /** The replaced replica starts again, perhaps where only some members have heard of that. */
    private void mountOldVolume(SimNode node) {
        node.losePower();
        SortedMap<String, byte[]> old = node.files().image();
        troubles.strike(Troubles.Kind.WIPE, node);
        mend();
        node.losePower();
        SortedMap<String, byte[]> current = node.files().image();
        node.mount(old);
        troubles.strike(
                random.pick(List.of(Troubles.Kind.CUT_LINK, Troubles.Kind.ISOLATION)), node);
        checkUnhindered();
        if (random.withProbability(0.5)) {
            node.mount(current);
            troubles.changed();
        } else {
            mend();
        }
    }

    private void wakeAfterReplacement(SimNode node) {
        troubles.strike(Troubles.Kind.PAUSE, node);
        SimNode successor = world.nodes().get(machinesInUse++);
        troubles.startEmpty(successor);
        troubles.awaitSteady();
        harm.excusing(() ->
                raftctl.run("member", "replace", node.id(), successor.id(), successor.address()));
        node.resume();
        checkUnhindered();
    }

    private void checkUnhindered() {
        pause(Troubles.GRACE);
        Violation.unless(writer.commitsWithin(SECOND), "A replaced voter hinders the cluster");
    }

    private void deleteFiles(SimNode node) {
        for (Member voter : truth.voters()) {
            if (truth.machine(voter) == node || random.withProbability(0.5)) {
                DiskFaults.cleanUp(truth.machine(voter), random);
            }
        }
        pause(Troubles.GRACE);
    }

    private void verifyRottenLog(SimNode node) {
        DiskFaults.rotLogOfRunning(node, random);
        Workstation.Result result = raftctl.run("log", "verify", "--node", node.id());
        pause(Troubles.GRACE);
        Violation.unless(node.isUp(), "Reading has ended %s: %s", node.id(), result);
    }

    private void deleteDirectory(SimNode node) {
        node.files().image().keySet().forEach(node.files()::remove);
        troubles.changed();
        mend();
    }

    private void addVoter(SimNode node) {
        if (!node.isUp()) {
            troubles.startEmpty(node);
        }
        pause(SECOND / 10);
        troubles.awaitSteady();
        Workstation.Result result = add(node);
        Violation.unless(result.exit() == 0, "A safe command fails: %s", result);
    }

    private Workstation.Result add(SimNode node) {
        return raftctl.run("member", "add", node.id(), node.address());
    }

    private void write(int keys) {
        for (int i = 0; i < keys; i++) {
            writer.writes("data" + i, Writer.LARGE_VALUE, truth.commitBound());
        }
    }

    Judgements judgements() {
        return world.judgements();
    }

    private void pause(long time) {
        world.events().run(world.events().now() + time);
    }
}
