package io.raftctl.cli;

import io.raftd.tls.CertificateAuthority;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Shortens the first TLS handshake. The JDK computes a large table when it first uses the curve
 * P-256. This class triggers that work on another thread, while the main thread sets up TLS.
 */
final class CurveWarmUp {
    private static final AtomicBoolean STARTED = new AtomicBoolean();

    private CurveWarmUp() {}

    static void start() {
        if (!STARTED.getAndSet(true)) {
            Thread thread = new Thread(CertificateAuthority::newKeys, "curve-warm-up");
            thread.setDaemon(true);
            thread.start();
        }
    }
}
