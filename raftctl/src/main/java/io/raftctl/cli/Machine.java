package io.raftctl.cli;

import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.ClusterMemory;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The clocks, the network and the processes of the machine on which raftctl runs. The simulator
 * overrides them, and so runs the verbs that operate a cluster in virtual time.
 */
public class Machine {
    public static final Machine LOCAL = new Machine();

    protected Machine() {}

    /** Reads the monotonic clock. */
    public long nanoTime() {
        return System.nanoTime();
    }

    public long currentTimeMillis() {
        return System.currentTimeMillis();
    }

    /** Waits for at most this long. An interrupt ends the wait. */
    public void park(long nanos) {
        LockSupport.parkNanos(nanos);
    }

    /** See {@link ClusterClient#ClusterClient(ClientOptions, UUID, ClusterMemory)}. */
    public ClusterClient connect(ClientOptions options, @Nullable UUID only, ClusterMemory memory) {
        return new ClusterClient(options, only, memory);
    }

    public Process start(ProcessBuilder command) throws IOException {
        return command.start();
    }

    /** See {@link Runtime#addShutdownHook}. */
    public void addShutdownHook(Thread hook) {
        Runtime.getRuntime().addShutdownHook(hook);
    }
}
