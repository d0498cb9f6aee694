package io.raftd.capacity.work;

import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;

/**
 * Runs the jobs of all clients, a bounded amount in each <i>turn</i> (iteration) of the event loop.
 * A {@link Job} is a task, such as a large read, that does a little work in each run. Each client
 * queues its jobs in its own {@link Lane}.
 *
 * <p>The lanes that have work left run in rotation, for one {@link #SLICE} each. A lane that was
 * idle does not queue behind them: lanes that have just got work have priority for the first half
 * of each turn. A small read, or a single event for a watch, is therefore served at once, however
 * many large reads are in progress.
 */
public final class Scheduler {
    /**
     * How much work the jobs may do in one turn, in the unit of {@link Quota}, which is the cost of
     * encoding one byte. This much work takes about a millisecond.
     */
    public static final int TURN = 512 << 10;

    /** How much work one lane may do, in the unit of {@link Quota}, before the next lane runs. */
    public static final int SLICE = 64 << 10;

    private final Runnable requestTurn;
    private final ArrayDeque<Lane> fresh = new ArrayDeque<>();
    private final ArrayDeque<Lane> busy = new ArrayDeque<>();

    /**
     * Creates a scheduler.
     *
     * @param requestTurn is called when an idle lane gets work, so that the event loop calls
     *     {@link #runTurn} soon
     */
    public Scheduler(Runnable requestTurn) {
        this.requestTurn = requestTurn;
    }

    /** Returns a lane whose jobs can always run. */
    public Lane lane() {
        return lane(() -> true);
    }

    /**
     * Returns a lane whose jobs run only while {@code ready} returns true, for example while the
     * client's socket can take more data. The caller must call {@link Lane#resume} whenever
     * {@code ready} may have turned from false to true.
     */
    public Lane lane(BooleanSupplier ready) {
        return new Lane(this, ready);
    }

    void schedule(Lane lane) {
        if (!lane.scheduled) {
            lane.scheduled = true;
            fresh.add(lane);
            requestTurn.run();
        }
    }

    public boolean hasWork() {
        return !fresh.isEmpty() || !busy.isEmpty();
    }

    /**
     * Runs jobs for one turn, and returns how much work they did, in the unit of {@link Quota}. If
     * {@link #hasWork} is still true afterwards, the event loop must call this again as soon as it
     * has served its sockets.
     */
    public long runTurn() {
        long done = 0;
        while (done < TURN && hasWork()) {
            boolean takeFresh = busy.isEmpty() || done < TURN / 2 && !fresh.isEmpty();
            Lane lane = takeFresh ? fresh.remove() : busy.remove();
            done += Quota.KEY + lane.run(SLICE);
            lane.scheduled = lane.canRun();
            if (lane.scheduled) {
                busy.add(lane);
            }
        }
        return done;
    }
}
