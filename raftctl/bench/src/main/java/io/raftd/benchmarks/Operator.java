package io.raftd.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The commands with which an operator does the {@link Jobs} on one system. */
interface Operator {
    Subject subject();

    /** Returns the command that saves a backup. A {@code port} is always the leader's. */
    List<String> save(int port, Path backup);

    List<String> verify(Path backup);

    /** Returns the command that prints the keys with a prefix, and their values. */
    List<String> list(int port, String prefix);

    /** Deletes the keys with a prefix in one write. */
    void delete(int port, String prefix) throws IOException;

    /** Returns the command that deletes them in batches, or nothing if the system has none. */
    List<String> deleteInBatches(int port, String prefix) throws IOException;

    /** Starts a new node, and returns when it is a voter. */
    void addVoter(Cluster cluster, int port, int node) throws IOException;

    /** Restores a backup into a new node's directory, and starts it as a cluster of its own. */
    void restore(Cluster cluster, Path backup, int node) throws IOException;
}
