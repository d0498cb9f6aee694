package io.raftd.cluster;

import static java.util.stream.Collectors.toList;

import io.raftd.cluster.RelayNetwork.Quality;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * Injects random faults into the processes and the network of a running test cluster. A seed
 * determines the sequence. Several faults can be active at once. Every kind of fault occurs once
 * before any kind repeats.
 */
final class Nemesis {
    private static final int MAX_ACTIVE = 3;

    private final RelayedCluster cluster;
    private final RelayNetwork network;
    private final Random random;
    private final Map<Fault, Integer> done = new EnumMap<>(Fault.class);
    private final Deque<Fault> coming = new ArrayDeque<>();
    private final Set<String> down = new HashSet<>();
    private final Set<String> paused = new HashSet<>();
    private int active;

    /** The kinds of fault. */
    enum Fault {
        KILL,
        KILL_ALL,
        /**
         * Kills a node, but keeps its peers' connections open and silently drops their messages.
         */
        VANISH,
        RESTART,
        PAUSE,
        PAUSE_MOST,
        ISOLATE,
        SPLIT,
        ONE_WAY,
        DEAF,
        NO_CLIENTS,
        DELAY,
        NARROW,
        CUT,
        TEAR
    }

    Nemesis(RelayedCluster cluster, long seed) {
        this.cluster = cluster;
        this.network = cluster.network();
        this.random = new Random(seed);
    }

    /** Returns how often each kind of fault has been injected. */
    Map<Fault, Integer> done() {
        return Collections.unmodifiableMap(done);
    }

    /** Returns a random pause to wait before the next step. */
    long pauseMs() {
        return 100L + random.nextInt(1500);
    }

    /** Injects the next fault, or heals all active faults. */
    void step() {
        if (active == MAX_ACTIVE || active > 0 && random.nextBoolean()) {
            heal();
            return;
        }
        if (coming.isEmpty()) {
            List<Fault> all = new ArrayList<>(List.of(Fault.values()));
            Collections.shuffle(all, random);
            coming.addAll(all);
        }
        Fault fault = coming.remove();
        done.merge(fault, 1, Integer::sum);
        active++;
        String node = any(cluster.nodes());
        note(fault + " " + node);
        inject(fault, node);
    }

    /** Heals the network, resumes paused nodes and restarts killed nodes. */
    void heal() {
        note("heal");
        active = 0;
        network.heal();
        paused.forEach(node -> cluster.get(node).resume());
        paused.clear();
        down.forEach(node -> cluster.get(node).launch());
        down.clear();
    }

    /** Appends a timestamped line to the fault log, for debugging a failed run. */
    private void note(String what) {
        try {
            Files.writeString(
                    cluster.directory().resolve("faults"),
                    Instant.now() + " " + System.nanoTime() + " " + what + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void inject(Fault fault, String node) {
        String other = any(others(node));
        switch (fault) {
            case KILL -> kill(node);
            case KILL_ALL -> cluster.nodes().forEach(this::kill);
            case VANISH -> {
                network.vanish(node);
                kill(node);
            }
            case RESTART -> restart(node);
            case PAUSE -> pause(node);
            case PAUSE_MOST -> others(node).forEach(this::pause);
            case ISOLATE -> stall(List.of(node), others(node));
            case SPLIT -> split();
            case ONE_WAY -> network.set(node, other, Quality.STALLED);
            case DEAF -> others(node).forEach(o -> network.set(o, node, Quality.STALLED));
            case NO_CLIENTS -> network.set(RelayNetwork.CLIENTS, node, Quality.STALLED);
            case DELAY -> setAllLinks(Quality.delayed(1 + random.nextInt(100)));
            case NARROW -> setAllLinks(Quality.narrow(10_000 + random.nextInt(1_000_000)));
            case CUT -> counterparts(node).forEach(counterpart -> network.cut(node, counterpart));
            case TEAR -> counterparts(node).forEach(counterpart -> network.tear(node, counterpart));
        }
    }

    private void kill(String node) {
        if (down.add(node)) {
            paused.remove(node);
            cluster.killAndVerify(node);
        }
    }

    private void restart(String node) {
        if (!down.contains(node) && !paused.contains(node)) {
            cluster.get(node).awaitReady();
            cluster.get(node).stop();
            cluster.get(node).launch();
        }
    }

    private void pause(String node) {
        if (!down.contains(node) && paused.add(node)) {
            cluster.get(node).pause();
        }
    }

    private void split() {
        List<String> nodes = new ArrayList<>(cluster.nodes());
        Collections.shuffle(nodes, random);
        int size = 1 + random.nextInt(nodes.size() - 1);
        stall(nodes.subList(0, size), nodes.subList(size, nodes.size()));
    }

    private void stall(List<String> some, List<String> rest) {
        for (String one : some) {
            for (String other : rest) {
                network.set(one, other, Quality.STALLED);
                network.set(other, one, Quality.STALLED);
            }
        }
    }

    private void setAllLinks(Quality quality) {
        for (String node : cluster.nodes()) {
            for (String counterpart : counterparts(node)) {
                network.set(counterpart, node, quality);
                network.set(node, counterpart, quality);
            }
        }
    }

    /** Returns everyone that the node talks to: the other nodes and the clients. */
    private List<String> counterparts(String node) {
        List<String> counterparts = others(node);
        counterparts.add(RelayNetwork.CLIENTS);
        return counterparts;
    }

    private List<String> others(String node) {
        return cluster.nodes().stream().filter(n -> !n.equals(node)).collect(toList());
    }

    private String any(List<String> nodes) {
        return nodes.get(random.nextInt(nodes.size()));
    }
}
