package io.raftctl.lab.drill;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The operations with which a drill (a scripted failure exercise) disrupts and observes a cluster.
 * Real drills run against local processes, and tests use an in-memory model.
 */
interface DrillCluster {
    /** Returns the node ids in order: n1, n2 and so on. */
    List<String> nodes();

    /** Returns the status of every node that answers, sorted by id. */
    List<NodeReport> probe();

    /** Returns the node's log entry at the index, or null if it has none. */
    @Nullable
    LogLine entry(String node, long index);

    /** Writes a key through the leader, with the client's usual retries. */
    ClientReply put(String key, String value);

    /** Reads a key linearizably, with the client's usual retries. */
    ClientReply get(String key);

    /** Sends a write to the given node only. */
    ClientReply putAt(String node, String key, String value, Duration timeout);

    /** Sends a linearizable read to the given node only. */
    ClientReply getAt(String node, String key, Duration timeout);

    /**
     * Asks the leader to transfer leadership to the node. The transfer may fail silently, so the
     * caller must check which node leads afterwards.
     */
    void transferLeadership(String node);

    /** Returns the voters according to the leader, or an empty list if no leader answers. */
    List<String> voters();

    /** Adds a joining node as a learner, and promotes it after it has caught up. */
    ClientReply admit(String node);

    /** Removes a member permanently. */
    ClientReply remove(String node);

    /** Drops all messages between different groups. Clients still reach every node. */
    void partition(List<Set<String>> groups);

    /** Removes all injected faults. */
    void heal();

    /** Kills the node to simulate a crash. */
    void kill(String node);

    /** Stops the node gracefully and waits until it has exited. */
    void stop(String node);

    /** Starts the node and waits until it is ready. */
    void start(String node);

    /** Polls until the condition holds. Returns false on timeout. */
    boolean await(Duration timeout, BooleanSupplier condition);
}
