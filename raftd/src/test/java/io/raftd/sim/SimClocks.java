package io.raftd.sim;

import org.jspecify.annotations.Nullable;

/** The monotonic clock and the wall clock of a simulated machine. */
public final class SimClocks {
    private final Simulator world;
    private final SimNode machine;
    private SimClock clock = new SimClock(0, 0);
    private double drift;
    private long wallOffsetMs;

    /** The frozen reading while the machine is suspended, or null. */
    private @Nullable Long asleepAt;

    SimClocks(Simulator world, SimNode machine) {
        this.world = world;
        this.machine = machine;
    }

    SimClock monotonic() {
        return clock;
    }

    void monotonic(SimClock next) {
        clock = next;
        drift = next.drift();
    }

    /** Makes the monotonic clock run faster than its usual speed by the fraction {@code rate}. */
    void faster(double rate) {
        long now = world.events().now();
        clock = SimClock.showing(clock.at(now), now, drift + rate);
        Incarnation process = machine.process();
        if (process != null) {
            process.planWake();
        }
    }

    long wallTimeMs() {
        return Simulator.EPOCH_MS + world.events().now() / SimPlan.MILLISECOND + wallOffsetMs;
    }

    /** Sets the wall clock {@code ms} milliseconds ahead of true time. */
    public void wallOffset(long ms) {
        wallOffsetMs = ms;
    }

    public long wallOffset() {
        return wallOffsetMs;
    }

    void boot() {
        asleepAt = null;
    }

    void sleep() {
        if (asleepAt == null) {
            asleepAt = clock.at(world.events().now());
        }
    }

    void wake() {
        if (asleepAt != null) {
            clock = SimClock.showing(asleepAt, world.events().now(), clock.drift());
            asleepAt = null;
        }
    }
}
