package io.raftd;

import io.netty.channel.EventLoop;
import io.raftd.config.DaemonConfig;
import io.raftd.disk.DiskThread;
import io.raftd.names.EventType;
import io.raftd.security.AuditTrail;
import io.raftd.security.LoginQueue;
import io.raftd.security.NodeTls;
import io.raftd.security.Passwords;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Assembles what checks and records a node's callers: its TLS layer, logins and audit trail. */
record AccessControl(AuditTrail audit, @Nullable NodeTls tls, Passwords passwords) {
    private static final long AUDIT_PERIOD_SECONDS = 10;
    private static final int MAX_PASSWORD_THREADS = 8;

    /** {@code answerOnLoop} runs an action on the event loop, and then flushes the answers. */
    static AccessControl start(
            DaemonConfig config,
            BiConsumer<EventType, Map<String, ?>> journal,
            EventLoop loop,
            Executor answerOnLoop,
            Consumer<Throwable> fatal) {
        AuditTrail audit = new AuditTrail(journal, config.tls() != null);
        loop.scheduleAtFixedRate(
                        audit::endPeriod,
                        AUDIT_PERIOD_SECONDS,
                        AUDIT_PERIOD_SECONDS,
                        TimeUnit.SECONDS)
                .addListener(ended -> {
                    if (!ended.isCancelled()) {
                        fatal.accept(ended.cause());
                    }
                });
        int halfOfCores = (Runtime.getRuntime().availableProcessors() + 1) / 2;
        LoginQueue logins = new LoginQueue(
                Stream.<Executor>generate(() -> new DiskThread("raftd-passwords", fatal))
                        .limit(Math.min(halfOfCores, MAX_PASSWORD_THREADS))
                        .toList(),
                (action, ms) -> loop.schedule(
                        () -> answerOnLoop.execute(action), ms, TimeUnit.MILLISECONDS));
        return new AccessControl(
                audit,
                config.tls() == null
                        ? null
                        : TlsThreads.start(config.tls(), config.seeds(), audit, fatal),
                new Passwords(logins));
    }
}
