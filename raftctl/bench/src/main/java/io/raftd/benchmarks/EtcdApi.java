package io.raftd.benchmarks;

import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A system that serves etcd's gRPC API: etcd itself, or raftd. Both get the same client. */
abstract class EtcdApi implements Peer {
    private final String name;

    private EtcdApi(String name) {
        this.name = name;
    }

    static EtcdApi ofEtcd(String program) {
        String etcd =
                program.contains("/") ? Path.of(program).toAbsolutePath().toString() : program;
        return new EtcdApi("etcd") {
            @Override
            public List<String> command(int node, Path data, Ports ports) {
                return List.of(
                        etcd,
                        "--name=n" + node,
                        "--data-dir=" + data,
                        "--listen-client-urls=" + url(ports.client(node)),
                        "--advertise-client-urls=" + url(ports.client(node)),
                        "--listen-peer-urls=" + url(ports.peer(node)),
                        "--initial-advertise-peer-urls=" + url(ports.peer(node)),
                        "--initial-cluster=" + members(n -> url(ports.peer(n))),
                        "--quota-backend-bytes=" + (8L << 30),
                        "--log-level=error");
            }

            @Override
            public List<String> readCommand(int port) {
                return List.of(etcd + "ctl", "--endpoints=" + url(port), "get", "key");
            }
        };
    }

    static EtcdApi ofRaftd(Path checkout) {
        return new EtcdApi("through etcd's API") {
            @Override
            public List<String> command(int node, Path data, Ports ports) {
                return List.of(
                        checkout.resolve("raftd/bin/raftd").toString(),
                        "--id=n" + node,
                        "--data=" + data,
                        "--listen=127.0.0.1:" + ports.client(node),
                        "--bootstrap=" + members(n -> "127.0.0.1:" + ports.client(n)));
            }
        };
    }

    private static String url(int port) {
        return "http://127.0.0.1:" + port;
    }

    private static String members(IntFunction<String> address) {
        return IntStream.range(0, NODES)
                .mapToObj(node -> "n" + node + "=" + address.apply(node))
                .collect(Collectors.joining(","));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean leads(int port) throws Exception {
        try (EtcdClient client = connect(port)) {
            return client.leads();
        }
    }

    @Override
    public EtcdClient connect(int port) {
        return new EtcdClient(port);
    }
}
