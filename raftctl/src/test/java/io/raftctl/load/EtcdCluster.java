package io.raftctl.load;

import io.raftctl.sizes.SizedCluster;
import io.raftd.cluster.RelayNetwork;
import io.raftd.protocol.Endpoint;
import io.raftd.testing.FreePorts;
import io.raftd.testing.Subprocess;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** Three members of etcd, on the same links as a {@link SizedCluster}. */
final class EtcdCluster implements AutoCloseable {
    private final RelayNetwork network = new RelayNetwork();
    private final List<Process> processes = new ArrayList<>();
    private final boolean slowLink;

    EtcdCluster(boolean slowLink) {
        this.slowLink = slowLink;
    }

    /** Starts the members without waiting. */
    List<Trial.Node> launch(String program, Path directory) throws IOException {
        List<Trial.Node> nodes = new ArrayList<>();
        List<Subprocess> commands = new ArrayList<>();
        StringJoiner members = new StringJoiner(",");
        for (String name : List.of("e1", "e2", "e3")) {
            Trial.Node clients = port(name);
            Trial.Node peers = port(name + "-peers");
            nodes.add(clients);
            members.add(name + "=http://" + peers.linked());
            commands.add(Subprocess.of(program, "--name", name)
                    .with("--quota-backend-bytes", "64000000000")
                    .with("--listen-client-urls", "http://" + clients.direct())
                    .with("--advertise-client-urls", "http://" + clients.linked())
                    .with("--listen-peer-urls", "http://" + peers.direct())
                    .with("--initial-advertise-peer-urls", "http://" + peers.linked())
                    .in(directory)
                    .mergeErrors()
                    .output(directory.resolve(name + ".log")));
        }
        for (Subprocess command : commands) {
            processes.add(command.with("--initial-cluster", members.toString()).start());
        }
        return nodes;
    }

    /** The relay takes etcd's peers for clients. */
    private Trial.Node port(String name) throws IOException {
        Endpoint direct = new Endpoint("127.0.0.1", FreePorts.one());
        network.add(name, direct.port());
        network.set(name, RelayNetwork.CLIENTS, SizedCluster.NARROW);
        network.set(RelayNetwork.CLIENTS, name, SizedCluster.NARROW);
        return new Trial.Node(direct, slowLink ? network.address(name) : direct);
    }

    @Override
    public void close() {
        processes.forEach(Subprocess::kill);
        network.close();
    }
}
