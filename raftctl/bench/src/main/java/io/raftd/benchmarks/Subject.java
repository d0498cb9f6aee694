package io.raftd.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;

/** A system under measurement. */
interface Subject {
    String name();

    /** Starts three nodes with their data in a new directory, and waits for a leader. */
    Cluster start(Path directory) throws Exception;

    /** What a load achieved. */
    record Rate(double perSecond, double medianMs, double p999Ms) {}

    /** The running nodes. Closing stops them and deletes their data. */
    interface Cluster extends AutoCloseable {
        Rate load(Workload workload, Duration warmup, Duration measured) throws Exception;

        /**
         * Returns the median time from killing the leader to the next successful write, if this
         * kind of cluster can measure it.
         */
        OptionalDouble failoverMs(int trials) throws Exception;

        List<Long> pids() throws IOException;

        /** Returns the system's own command that reads a key, or nothing if it has none. */
        List<String> readCommand() throws IOException;

        @Override
        void close() throws IOException;
    }
}
