package io.raftd.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A system that serves etcd's gRPC API: etcd itself, or raftd. Both get the same client. */
abstract class EtcdApi implements Subject {
    private final String name;

    private EtcdApi(String name) {
        this.name = name;
    }

    static EtcdApi ofEtcd(String program) {
        String etcd =
                program.contains("/") ? Path.of(program).toAbsolutePath().toString() : program;
        return new EtcdApi("etcd") {
            @Override
            public ProcessBuilder command(int node, Path data, Ports ports) {
                return new ProcessBuilder(
                        etcd,
                        "--name=n" + node,
                        "--data-dir=" + data,
                        "--listen-client-urls=" + url(ports.client(node)),
                        "--advertise-client-urls=" + url(ports.client(node)),
                        "--listen-peer-urls=" + url(ports.peer(node)),
                        "--initial-advertise-peer-urls=" + url(ports.peer(node)),
                        "--initial-cluster=" + Subject.members(n -> url(ports.peer(n))),
                        "--quota-backend-bytes=" + (8L << 30),
                        "--log-level=error");
            }

            @Override
            public List<String> readCommand(int port) {
                return List.of(etcd + "ctl", "--endpoints=" + url(port), "get", "key");
            }
        };
    }

    static EtcdApi ofRaftd(Raftd raftd) {
        return new EtcdApi("through etcd's API") {
            @Override
            public ProcessBuilder command(int node, Path data, Ports ports) throws IOException {
                return raftd.command(node, data, ports);
            }
        };
    }

    private static String url(int port) {
        return "http://127.0.0.1:" + port;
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
