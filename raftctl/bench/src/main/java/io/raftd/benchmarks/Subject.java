package io.raftd.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A system under measurement: how its nodes start, and how a client talks to one. Every system
 * keeps its default timeouts, and fsyncs each write before it answers.
 */
interface Subject {
    int NODES = 3;

    /** The heap of every node that runs on Java. */
    String HEAP = "-Xmx2g";

    String name();

    /** Returns a node's command, and writes the files that it needs. */
    ProcessBuilder command(int node, Path data, Ports ports) throws IOException;

    /** Returns whether the node at this port says that it leads. */
    boolean leads(int port) throws Exception;

    Client connect(int port) throws IOException;

    /** Returns the system's own command for a verb of raftctl at this port, or nothing. */
    default List<String> verb(int port, String words) {
        return List.of();
    }

    /** Returns a list such as {@code n0=ADDRESS,n1=ADDRESS,n2=ADDRESS}. */
    static String members(IntFunction<String> address) {
        return IntStream.range(0, NODES)
                .mapToObj(node -> "n" + node + "=" + address.apply(node))
                .collect(Collectors.joining(","));
    }
}
