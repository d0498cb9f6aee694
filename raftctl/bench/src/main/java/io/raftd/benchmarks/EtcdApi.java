package io.raftd.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** A system that serves etcd's gRPC API: etcd itself, or raftd. Both get the same client. */
abstract class EtcdApi implements Subject {
    private static final Map<String, String> ETCDCTL =
            Map.of("kv get key", "get key", "status", "endpoint status --cluster");

    private final String name;

    /** The directory of the certificates, or null for no TLS. */
    final Path pki;

    private EtcdApi(String name, Path pki) {
        this.name = name;
        this.pki = pki;
    }

    static EtcdApi ofEtcd(String program, Path pki, String... flags) {
        String etcd =
                program.contains("/") ? Path.of(program).toAbsolutePath().toString() : program;
        return new EtcdApi("etcd", pki) {
            @Override
            public ProcessBuilder command(int node, Path data, Ports ports) {
                ProcessBuilder command = new ProcessBuilder(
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
                Collections.addAll(command.command(), flags);
                for (String side : pki == null ? List.<String>of() : List.of("--", "--peer-")) {
                    Path own = pki.resolve("n" + node);
                    Collections.addAll(
                            command.command(),
                            side + "client-cert-auth",
                            side + "trusted-ca-file=" + own.resolve("ca.crt"),
                            side + "cert-file=" + own.resolve("tls.crt"),
                            side + "key-file=" + own.resolve("tls.key"));
                }
                return command;
            }

            @Override
            public List<String> verb(int port, String words) {
                String own = ETCDCTL.get(words);
                if (own == null) {
                    return List.of();
                }
                List<String> command =
                        new ArrayList<>(List.of(etcd + "ctl", "--endpoints=" + url(port)));
                if (pki != null) {
                    Collections.addAll(
                            command,
                            "--cacert=" + pki.resolve("admin/ca.crt"),
                            "--cert=" + pki.resolve("admin/tls.crt"),
                            "--key=" + pki.resolve("admin/tls.key"));
                }
                command.addAll(List.of(own.split(" ")));
                return command;
            }
        };
    }

    static EtcdApi ofRaftd(String name, Raftd raftd) {
        return new EtcdApi(name, raftd.pki()) {
            @Override
            public ProcessBuilder command(int node, Path data, Ports ports) throws IOException {
                return raftd.command(node, data, ports);
            }
        };
    }

    String url(int port) {
        return (pki == null ? "http" : "https") + "://127.0.0.1:" + port;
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
    public EtcdClient connect(int port) throws IOException {
        return new EtcdClient(port, pki);
    }
}
