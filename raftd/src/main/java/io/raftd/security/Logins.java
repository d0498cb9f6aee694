package io.raftd.security;

import io.raftd.protocol.FrameException;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Turns passwords into tokens, and credentials into callers. Use it only on the event loop. */
public interface Logins {
    /**
     * Logs a connection in. While authentication is off, that succeeds with any password.
     *
     * @param wanted whether the client is still there
     */
    void logIn(
            Credentials presented,
            String user,
            String password,
            BooleanSupplier wanted,
            Consumer<Credentials> admitted,
            Consumer<FrameException> refused);

    Caller identify(Credentials credentials);

    /** Notes that a peer has applied this revision of the users and roles. */
    void expectRights(long revision);
}
