package io.raftd.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * One occurrence of a {@link Fault} in a simulated run. It collects the actions that undo the
 * fault. An occurrence that has had no effect is left out of the run's statistics.
 */
final class FaultInstance {
    private final Simulator world;
    private final Fault kind;
    private final SeededRandom random;
    private final List<Runnable> undo = new ArrayList<>();
    private boolean hadEffect;
    private boolean over;

    FaultInstance(Simulator world, Fault kind, SeededRandom random) {
        this.world = world;
        this.kind = kind;
        this.random = random;
    }

    Simulator world() {
        return world;
    }

    /** Returns the random number generator that belongs to this occurrence. */
    SeededRandom random() {
        return random;
    }

    SimNode victim() {
        return world.victim(random);
    }

    /** Returns a supplier of random delays with the given mean in nanoseconds. */
    LongSupplier about(long mean) {
        return () -> random.exponential(mean);
    }

    /** Records that the fault has had an effect. */
    void tookEffect() {
        if (!hadEffect) {
            hadEffect = true;
            world.countEffect(kind);
        }
    }

    void tookEffectIf(boolean effect) {
        if (effect) {
            tookEffect();
        }
    }

    /** Registers an action to run when the fault ends. */
    void undo(Runnable action) {
        undo.add(action);
    }

    /** Until the fault ends, drops all traffic that matches {@code obstacle}. */
    void block(SimNetwork.Obstacle obstacle) {
        undo(world.network().addObstacle(obstacle, this::tookEffect));
    }

    /** Works like {@link #block}, but never drops traffic to or from clients. */
    void blockNodes(SimNetwork.Obstacle obstacle) {
        int nodes = world.size();
        block((from, to, message) ->
                from < nodes && to < nodes && obstacle.stops(from, to, message));
    }

    /** Runs the action after a delay, unless the fault has ended by then. */
    void later(long time, Runnable action) {
        world.events().after(time, () -> {
            if (!over) {
                action.run();
            }
        });
    }

    /** Runs the action whenever the node crashes in a file operation, until the fault ends. */
    void whenDead(SimNode node, Runnable action) {
        node.whenDead(() -> {
            if (!over) {
                action.run();
            }
        });
    }

    /** Runs the action repeatedly until the fault ends, with a pause before each run. */
    void repeat(LongSupplier pause, Runnable action) {
        world.events().after(pause.getAsLong(), () -> {
            if (!over) {
                action.run();
                repeat(pause, action);
            }
        });
    }

    /** Undoes the fault. Further calls do nothing. */
    void end() {
        if (!over) {
            over = true;
            world.timeline().add("", "ends: " + kind);
            undo.forEach(Runnable::run);
        }
    }

    @Override
    public String toString() {
        return kind.toString();
    }
}
