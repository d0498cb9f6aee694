package io.raftd.released;

import static org.awaitility.Awaitility.await;

import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Lets one test class at a time use the ports that the samples have stored. Test classes run in
 * several JVMs, so the claim is a bound UDP port. JUnit closes it after the class.
 */
final class StoredPorts implements BeforeAllCallback {
    static final int FIRST = 27901;

    @Override
    public void beforeAll(ExtensionContext context) {
        DatagramSocket claim = await("other tests no longer use the samples' ports")
                .atMost(Duration.ofMinutes(10))
                .ignoreException(BindException.class)
                .until(
                        () -> new DatagramSocket(FIRST, InetAddress.getLoopbackAddress()),
                        DatagramSocket::isBound);
        context.getStore(ExtensionContext.Namespace.create(StoredPorts.class)).put(FIRST, claim);
    }
}
