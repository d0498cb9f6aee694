package io.raftd.assembly;

import io.raftd.capacity.MemoryPlan;
import io.raftd.node.port.Inbox;
import io.raftd.node.port.Ports;

import java.util.UUID;

/** The event loop, the clocks and the randomness of a node. An offered input causes a turn. */
public interface NodeHost extends Inbox {
    /** Reads the monotonic clock. Any thread may call this. */
    long nanoTime();

    /** Reads the wall clock. Any thread may call this. */
    long wallTimeMs();

    /** Runs an action on the event loop, followed by a turn. Any thread may call this. */
    void execute(Runnable action);

    /** Runs an action on the event loop after a delay. Any thread may call this. */
    void schedule(Runnable action, long delayMs);

    /** Asks for a turn for work that is left over. New input is read first. */
    void requestTurn();

    /** Returns a random number from 0 to below the bound. */
    long random(long bound);

    UUID randomId();

    /** Divides the heap, of which the store has reserved this many bytes. */
    MemoryPlan memory(long storedBytes);

    /** Wraps some of the ports before the node gets them, to pace or to observe them. */
    Ports wrap(Ports ports);
}
