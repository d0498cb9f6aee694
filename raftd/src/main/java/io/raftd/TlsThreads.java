package io.raftd;

import io.netty.util.concurrent.DefaultEventExecutor;
import io.raftd.config.DaemonConfig;
import io.raftd.config.TlsConfig;
import io.raftd.logging.DaemonThreads;
import io.raftd.protocol.Endpoint;
import io.raftd.security.AuditTrail;
import io.raftd.security.NodeTls;
import io.raftd.security.PeerAdmission;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Starts a node's TLS layer, with one thread for handshakes and one for its periodic work. */
final class TlsThreads {
    private static final long PERIOD_SECONDS = 10;

    private TlsThreads() {}

    static NodeTls start(
            TlsConfig config,
            DaemonConfig.Seeds seeds,
            AuditTrail audit,
            Consumer<Throwable> fatal) {
        Map<String, String> bootstrap = new HashMap<>();
        seeds.bootstrap()
                .forEach(node -> bootstrap.put(
                        node.node(), Endpoint.parse(node.address()).host()));
        NodeTls tls = new NodeTls(
                config.certificate(),
                config.policy(),
                config.accepted(),
                new PeerAdmission(
                        bootstrap,
                        seeds.addresses().stream()
                                .map(address -> Endpoint.parse(address).host())
                                .toList()),
                audit,
                Executors.newSingleThreadExecutor(DaemonThreads.named("raftd-tls")));
        new DefaultEventExecutor(DaemonThreads.named("raftd-tls-files"))
                .scheduleAtFixedRate(
                        () -> tls.refresh(Instant.now()),
                        PERIOD_SECONDS,
                        PERIOD_SECONDS,
                        TimeUnit.SECONDS)
                .addListener(ended -> fatal.accept(ended.cause()));
        return tls;
    }
}
