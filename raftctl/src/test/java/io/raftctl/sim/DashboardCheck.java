package io.raftctl.sim;

import static io.raftd.sim.SimPlan.SECOND;
import static java.util.Objects.requireNonNull;

import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.cluster.view.NodeView;
import io.raftctl.dashboard.OpenDashboard;
import io.raftctl.dashboard.model.DashboardState;
import io.raftd.sim.SeededRandom;
import io.raftd.sim.SimNode;
import io.raftd.sim.Simulator;
import io.raftd.sim.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a dashboard open through a run. Once the cluster is quiet, it must show what a new one
 * shows. It may know more only if its endpoints no longer lead to a cluster that serves.
 */
final class DashboardCheck {
    private static final Duration TIMEOUT = Duration.ofMillis(300);

    /** How many polls, a second apart, the dashboard may take to catch up. */
    private static final int POLLS = 10;

    private final Simulator world;
    private final Truth truth;
    private final Troubles troubles;
    private final Workstation raftctl;
    private final SeededRandom random;
    private final List<String> endpoints;
    private final OpenDashboard open;

    /** The dashboard's endpoints are the addresses that some machines have at the start. */
    DashboardCheck(Truth truth, Workstation raftctl, SeededRandom random) {
        this.truth = truth;
        this.raftctl = raftctl;
        this.random = random;
        world = truth.world();
        troubles = truth.troubles();
        int count = random.pick(List.of(1, 3, world.size() - 2, world.size()));
        endpoints = raftctl.endpoints().subList(0, count);
        open = raftctl.openDashboard(endpoints);
    }

    DashboardState poll() {
        return open.poll(TIMEOUT);
    }

    void check() {
        troubles.awaitSteady();
        for (int left = POLLS - 1; ; left--) {
            DashboardState old = poll();
            DashboardState fresh = fresh(endpoints);
            if (shown(old).equals(shown(fresh)) || knowsMore(old, fresh)) {
                return;
            }
            Violation.unless(
                    left > 0,
                    "An open dashboard shows %s, but a new one %s",
                    shown(old),
                    shown(fresh));
            pause(SECOND);
        }
    }

    /** Members crash, pause and are cut off, each for a few seconds. */
    void checkThroughPassingFaults() {
        for (int i = random.below(4); i > 0; i--) {
            SimNode node = truth.machine(random.pick(truth.committed().members()));
            Runnable end = troubles.strikeForAWhile(node);
            pause(random.between(SECOND / 2, 3 * SECOND));
            poll();
            end.run();
            pause(random.exponential(SECOND));
            poll();
        }
        check();
    }

    /** Starts the recovered node at its address, and adds new machines as the manual says. */
    void checkAfter(RecoveryCheck.@Nullable Recovered recovered) {
        if (recovered == null) {
            return;
        }
        SimNode survivor = recovered.node();
        List<String> addresses = troubles.newAddresses(world.size());
        addresses.set(survivor.endpoint(), survivor.address());
        survivor.move(troubles.newAddresses(1).get(0));
        Simulator successor = world.copies(addresses, 0);
        SimNode founder = successor.node(survivor.id());
        founder.mount(recovered.files());
        raftctl.addEndpoint(founder.address());
        pause(3 * SECOND);
        poll();
        List<SimNode> joiners = new ArrayList<>(successor.nodes());
        joiners.remove(founder);
        for (SimNode joiner : joiners.subList(0, random.below(3))) {
            joiner.startIfDown();
            raftctl.run("member", "add", joiner.id(), joiner.address(), "-e", founder.address());
            poll();
        }
        troubles.changed();
        check();
    }

    /**
     * The endpoints may be down or have left the cluster, while the open one still reaches other
     * nodes. It must then show what a new one shows that has those as endpoints too. While no
     * member of any cluster answers, it also keeps the nodes that are down, to find them again.
     */
    private boolean knowsMore(DashboardState old, DashboardState fresh) {
        if (!view(old).isAnswered()) {
            return !view(fresh).isAnswered();
        }
        List<String> more = new ArrayList<>(endpoints);
        view(old).nodes().stream()
                .filter(node -> node.isReachable() || view(old).clusterId() == null)
                .forEach(node -> more.add(node.actualAddress()));
        return view(fresh).isUnavailable() && shown(old).equals(shown(fresh(more)));
    }

    private DashboardState fresh(List<String> at) {
        try (OpenDashboard dashboard = raftctl.openDashboard(at)) {
            return dashboard.poll(TIMEOUT);
        }
    }

    /** Returns what the screen says about the present. A new dashboard has no earlier polls. */
    private static List<String> shown(DashboardState state) {
        ClusterView view = view(state).with(ClusterView.Probes.NONE.past());
        List<String> facts = new ArrayList<>();
        Assessment assessment = Assessment.of(view);
        facts.add(
                assessment.health() + " cluster " + view.clusterId() + " leader " + view.leader());
        assessment.reasons().forEach(reason -> facts.add(reason.code() + " " + reason.soleNode()));
        assessment.warnings().forEach(warning -> facts.add("warning of " + warning.nodes()));
        for (NodeView node : view.nodes()) {
            facts.add(node.name() + " at " + node.address() + " " + node.membership()
                    + (node.isReachable() ? " up" : " down"));
        }
        return facts.stream().sorted().toList();
    }

    private static ClusterView view(DashboardState state) {
        return requireNonNull(state.polled());
    }

    private void pause(long time) {
        world.events().run(world.events().now() + time);
    }
}
