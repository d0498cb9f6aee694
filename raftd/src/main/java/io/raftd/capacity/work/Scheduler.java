package io.raftd.capacity.work;

import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;

/**
 * Runs the lanes of all clients, a bounded amount in each turn.
 *
 * <p>The lanes that have work left run in rotation, for one {@link #SLICE} each. Lanes that have
 * just got work have priority for the first half of each turn, so a small read is served at once,
 * however many large ones are in progress.
 */
public final class Scheduler {
    /**
     * How much work the jobs may do in one turn, in the unit of {@link WorkBudget}, which is the
     * cost of encoding one byte. This much work takes about a millisecond.
     */
    public static final int TURN = 512 << 10;

    /**
     * How much work one lane may do, in the unit of {@link WorkBudget}, before the next lane runs.
     */
    public static final int SLICE = 64 << 10;

    private final Runnable requestTurn;
    private final ArrayDeque<Lane> fresh = new ArrayDeque<>();
    private final ArrayDeque<Lane> busy = new ArrayDeque<>();
    private boolean turnExpected;

    /**
     * {@code requestTurn} runs when an idle lane gets work, so that {@link #runTurn} follows soon.
     */
    public Scheduler(Runnable requestTurn) {
        this.requestTurn = requestTurn;
    }

    /** Returns a lane whose jobs can always run. */
    public Lane lane() {
        return lane(() -> true);
    }

    /**
     * Returns a lane that runs only while it is {@code ready}, for example while its socket takes
     * more data. Call {@link Lane#resume} whenever it may have become ready.
     */
    public Lane lane(BooleanSupplier ready) {
        return new Lane(this, ready);
    }

    void schedule(Lane lane) {
        if (!lane.scheduled) {
            lane.scheduled = true;
            fresh.add(lane);
            if (!turnExpected) {
                requestTurn.run();
            }
        }
    }

    /** Announces {@link #runTurn}. Until that returns, a new job needs to request no turn. */
    public void expectTurn() {
        turnExpected = true;
    }

    public boolean hasWork() {
        return !fresh.isEmpty() || !busy.isEmpty();
    }

    /**
     * Runs jobs for one turn, and returns how much work they did. If {@link #hasWork} is still
     * true, the event loop must call this again as soon as it has served its sockets.
     */
    public long runTurn() {
        long done = 0;
        while (done < TURN && hasWork()) {
            boolean takeFresh = busy.isEmpty() || done < TURN / 2 && !fresh.isEmpty();
            Lane lane = takeFresh ? fresh.remove() : busy.remove();
            done += WorkBudget.KEY + lane.run(SLICE);
            lane.scheduled = lane.canRun();
            if (lane.scheduled) {
                busy.add(lane);
            }
        }
        turnExpected = false;
        return done;
    }
}
