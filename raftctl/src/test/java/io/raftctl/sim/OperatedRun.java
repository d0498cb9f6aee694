package io.raftctl.sim;

import static io.raftd.sim.SimPlan.MILLISECOND;
import static io.raftd.sim.SimPlan.SECOND;

import io.raftd.node.SnapshotPolicy;
import io.raftd.raft.Settings;
import io.raftd.raft.model.Event;
import io.raftd.sim.Judgements;
import io.raftd.sim.SeededRandom;
import io.raftd.sim.SimNode;
import io.raftd.sim.SimPlan;
import io.raftd.sim.Simulator;
import io.raftd.sim.Violation;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One seed of the simulated operator. A cluster of one to seven nodes gets up to three troubles.
 * All, some or none of its nodes have the autopilot. The operator asks for the verdict, gives
 * random commands, and then follows the doctor's advice.
 */
final class OperatedRun {
    private static final int SPARE_MACHINES = 2;
    private static final int MAX_TROUBLES = 3;

    private final Simulator world;
    private final SeededRandom random;
    private final Troubles troubles;
    private final Truth truth;
    private final Writer writer;
    private final Orders orders;
    private final CommandCheck commands;
    private final VerdictCheck verdicts;
    private final AdviceCheck advice;
    private final StoryCheck story;
    private final CauseCheck causes;
    private final HarmCheck harm;
    private final DashboardCheck dashboard;
    private int troublesLeft = MAX_TROUBLES;
    private long trace;

    /** The command in which the next change of configuration may bring a trouble. */
    private @Nullable Order endangered;

    /** A failure reports the last {@code lines} events. */
    OperatedRun(long seed, int lines) {
        random = new SeededRandom(seed).fork("run");
        int founders = random.pick(List.of(1, 2, 3, 3, 3, 3, 4, 5, 5, 6, 7));
        world = Simulator.operated(
                plan(seed, founders + SPARE_MACHINES, random),
                founders,
                random.pick(List.of(0.0, 0.0, 0.7, 1.0)),
                lines);
        troubles = new Troubles(world);
        truth = new Truth(world, troubles);
        writer = new Writer(world);
        orders = new Orders(world, truth, writer, random.fork("orders"));
        commands = new CommandCheck(truth, writer);
        verdicts = new VerdictCheck(truth, writer, commands.raftctl(), random.fork("verdicts"));
        advice = new AdviceCheck(truth, writer, commands.raftctl(), random.fork("advice"));
        story = new StoryCheck(truth, commands.raftctl());
        causes = new CauseCheck(truth, commands.raftctl());
        harm = HarmCheck.watch(truth);
        dashboard = new DashboardCheck(truth, commands.raftctl(), random.fork("dashboard"));
        world.observe(this::strikeInChange);
    }

    /**
     * No election timeout is above raftd's default, because the promises count in seconds. Sizes
     * are scaled down, and slow links with them.
     */
    static SimPlan plan(long seed, int machines, SeededRandom random) {
        long timeoutMs = random.fork("timeout").pick(List.of(500, 750, 1000, 1000));
        return plan(seed, machines, random.pick(List.of(30, 1000)), timeoutMs * MILLISECOND);
    }

    static SimPlan plan(long seed, int machines, int snapshotEntries) {
        return plan(seed, machines, snapshotEntries, SECOND);
    }

    static SimPlan plan(long seed, int machines, int snapshotEntries, long electionTimeout) {
        SimPlan calm = SimPlan.calm(seed, machines);
        Settings settings = new Settings(
                electionTimeout,
                Math.max(SECOND, electionTimeout) / 10,
                4 << 10,
                32 << 10,
                16 << 10,
                16 << 10,
                4 << 10,
                20);
        return new SimPlan(
                seed,
                machines,
                0,
                0,
                settings,
                calm.sizes(),
                new SnapshotPolicy(1 << 20, snapshotEntries),
                calm.network(),
                calm.clocks(),
                calm.faults(),
                0,
                0,
                false);
    }

    /** Runs the seed, and returns the kinds of trouble in it. Throws if a promise is broken. */
    Set<Troubles.Kind> run() {
        world.guarded(() -> {
            prepare();
            dashboard.poll();
            for (int i = random.pick(List.of(0, 1, 1, 1, 2, 2, 3)); i > 0; i--) {
                Troubles.Kind kind = kind();
                strike(kind, victim(kind));
                pause(random.exponential(SECOND));
            }
            if (random.withProbability(0.5)) {
                causes.check(
                        troublesLeft == MAX_TROUBLES - 1
                                ? troubles.seen().iterator().next()
                                : null);
                verdicts.check();
            }
            for (int i = 1 + random.below(2); i > 0; i--) {
                harm.excusing(this::command);
                dashboard.poll();
            }
            if (random.withProbability(0.5)) {
                causes.check(null);
                verdicts.check();
            }
            boolean mended = advice.mend();
            if (mended && random.withProbability(0.3)) {
                troublesLeft = 0;
                pause(2 * SECOND);
                harm.excusing(this::command);
            }
            story.check();
            dashboard.check();
            if (mended) {
                harm.excusing(dashboard::checkThroughPassingFaults);
            }
            trace = world.trace();
            if (!mended) {
                dashboard.checkAfter(new RecoveryCheck(truth, commands.raftctl()).check());
            }
        });
        return troubles.seen();
    }

    private void prepare() {
        Violation.unless(writer.commitsWithin(20 * SECOND), "the cluster does not form");
        for (int i = random.pick(List.of(0, 50)); i > 0; i--) {
            writer.writes("data" + i, Writer.LARGE_VALUE, SECOND);
        }
        if (random.withProbability(0.2)) {
            makeFar(world, random.pick(world.nodes()));
        }
        switch (random.below(10)) {
            case 0 -> writer.load(10 * MILLISECOND, 20);
            case 1, 2 -> writer.load(200 * MILLISECOND, Writer.LARGE_VALUE);
            case 3, 4 -> writer.load(300 * MILLISECOND, 20);
            default -> world.timeline().add("", "no client writes");
        }
        pause(SECOND);
        if (random.withProbability(0.2)) {
            commands.give(orders.add(orders.joiner(), true));
        }
    }

    static void makeFar(Simulator world, SimNode node) {
        world.timeline().add(node.id(), "is far away");
        for (SimNode other : world.nodes()) {
            world.network().quality(node.endpoint(), other.endpoint(), 60 * MILLISECOND, 0, 0, 0);
            world.network().quality(other.endpoint(), node.endpoint(), 60 * MILLISECOND, 0, 0, 0);
        }
    }

    private SimNode victim(Troubles.Kind kind) {
        boolean hindersJoins = kind == Troubles.Kind.SMALL_HEAP || kind == Troubles.Kind.SLOW_LINKS;
        if (random.withProbability(hindersJoins ? 0.6 : 0.1)) {
            return orders.joiner();
        }
        return world.leader() != null && random.withProbability(0.2)
                ? world.leader()
                : truth.machine(random.pick(truth.committed().members()));
    }

    private Troubles.Kind kind() {
        return random.pick(List.of(Troubles.Kind.values()));
    }

    private void strike(Troubles.Kind kind, SimNode node) {
        if (troublesLeft-- > 0) {
            troubles.strike(kind, node);
        }
    }

    private void command() {
        if (random.withProbability(0.9)) {
            troubles.awaitSteady();
        }
        Order order = orders.next();
        endangered = random.withProbability(order.words().contains("replace") ? 0.8 : 0.4)
                ? order
                : null;
        Workstation.Result result = commands.give(order);
        if (result.wasCutShort()) {
            harm.excuseLateEffect(order);
        }
        endangered = null;
        if (order.words().contains(Orders.TYPO)) {
            pause(Troubles.GRACE);
        }
        if (result.json().has("error")
                && troubles.wereSteadyAt(result.startedAt())
                && !order.words().contains("restart")) {
            advice.follow(result.objects("steps"));
        }
        pause(SECOND);
    }

    private void strikeInChange(SimNode node, Event event) {
        if (endangered != null
                && event instanceof Event.ConfigurationChanged
                && node == world.leader()
                && random.withProbability(0.6)) {
            SimNode victim =
                    random.withProbability(0.6) ? endangered.subject() : random.pick(world.nodes());
            endangered = null;
            world.events().after(random.exponential(MILLISECOND / 2), () -> {
                if (random.withProbability(0.5)) {
                    strike(kind(), victim);
                } else {
                    strike(
                            random.pick(List.of(
                                    Troubles.Kind.CRASH, Troubles.Kind.WIPE, Troubles.Kind.WIPE)),
                            victim);
                }
            });
        }
    }

    Judgements judgements() {
        return world.judgements();
    }

    private void pause(long time) {
        world.events().run(world.events().now() + time);
    }

    /**
     * Returns {@link Simulator#trace}, which here includes all that raftctl has printed. It ends
     * before a recovery, which draws a random cluster id.
     */
    long trace() {
        return trace;
    }
}
