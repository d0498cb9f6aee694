package io.raftctl.backup.snapshot;

import static java.util.Objects.requireNonNull;

import io.raftctl.cli.Deadline;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.cluster.view.StateDigests;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The leader whose state a forced install may copy to a member. The user is asked first if a third
 * member contradicts that leader, or if the member does and no third one settles it.
 */
final class CheckedLeader {
    private static final Duration INTERVAL = Duration.ofMillis(50);

    /** Under load, it takes several polls until two nodes have reported a digest for one index. */
    private static final Duration COMPARISON = Duration.ofSeconds(3);

    private final Globals globals;
    private final ClusterProbe probe;
    private final String member;
    private final Set<String> checked = new HashSet<>();

    /** The reported digests, by node and then by log index. */
    private final Map<String, Map<Long, Long>> digests = new HashMap<>();

    private String name = "";

    CheckedLeader(Globals globals, ClusterProbe probe, String member) {
        this.globals = globals;
        this.probe = probe;
        this.member = member;
    }

    /** Returns the leader that {@link #find} found last. */
    String name() {
        return name;
    }

    /** Waits for a leader that answers, and checks it. Returns false if it was checked before. */
    boolean find() {
        ClusterView view = awaitLeader();
        NodeView leader = requireNonNull(view.leaderNode());
        name = leader.name();
        // The member itself refuses the install.
        if (name.equals(member) || !checked.add(name)) {
            return false;
        }
        String warning = warning(view);
        if (warning != null) {
            globals.confirmation().ask(warning + " Copy it to " + member + "?");
        }
        return true;
    }

    /** Waits for a leader, and returns why its data may be the wrong one, or null. */
    @Nullable
    String findWithoutAsking() {
        ClusterView view = awaitLeader();
        name = requireNonNull(view.leaderNode()).name();
        return name.equals(member) ? null : warning(view);
    }

    private @Nullable String warning(ClusterView view) {
        collectDigests(view);
        String doubt = doubt(view);
        return doubt == null
                ? null
                : "The data on the leader " + name + doubt + ", so the leader's data may be wrong.";
    }

    private ClusterView awaitLeader() {
        Deadline deadline = globals.deadline(globals.timeout(Globals.REQUEST_TIMEOUT));
        for (boolean over = false; ; over = deadline.isOver()) {
            ClusterView view = probe.view(Inquiry.STATUS.within(Globals.REQUEST_TIMEOUT));
            if (view.leaderNode() != null) {
                return view;
            }
            if (over) {
                throw new Failure(ErrorCode.NO_LEADER, "no leader answers")
                        .withNext(Step.run("doctor"));
            }
            // A read waits for an election, and its failure says what each node has answered.
            Failure.check(probe.client().barrier());
            globals.pause(INTERVAL);
        }
    }

    private @Nullable String doubt(ClusterView view) {
        List<String> others = view.members().stream()
                .map(NodeView::name)
                .filter(node -> !node.equals(member) && !node.equals(name))
                .toList();
        List<String> contradicting = others.stream().filter(this::differs).toList();
        if (!contradicting.isEmpty()) {
            return " differs from the data on " + Phrases.and(contradicting);
        }
        if (!differs(member) || others.stream().anyMatch(this::isCompared)) {
            return null;
        }
        return " differs from the data on " + member + " and cannot be checked against "
                + (others.isEmpty() ? "a third member" : Phrases.or(others));
    }

    private void collectDigests(ClusterView first) {
        record(first);
        Deadline deadline = globals.deadline(COMPARISON);
        while (!digests.keySet().stream().allMatch(this::isCompared) && !deadline.isOver()) {
            globals.pause(INTERVAL);
            record(probe.view(Inquiry.STATUS.quick().within(COMPARISON)));
        }
    }

    private void record(ClusterView view) {
        for (NodeView node : view.members()) {
            Status status = node.status();
            if (status != null) {
                StateDigests.of(status)
                        .forEach((index, digest) -> digests.computeIfAbsent(
                                        node.name(), each -> new HashMap<>())
                                .put(index, digest));
            }
        }
    }

    private Map<Long, Long> digestsOf(String node) {
        return digests.getOrDefault(node, Map.of());
    }

    private boolean isCompared(String node) {
        return !Collections.disjoint(digestsOf(node).keySet(), digestsOf(name).keySet());
    }

    private boolean differs(String node) {
        Map<Long, Long> leader = digestsOf(name);
        return digestsOf(node).entrySet().stream()
                .anyMatch(own -> leader.containsKey(own.getKey())
                        && !own.getValue().equals(leader.get(own.getKey())));
    }
}
