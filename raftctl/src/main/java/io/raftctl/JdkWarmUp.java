package io.raftctl;

import java.io.IOException;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * A thread that initializes the JDK's sockets while the main thread parses the command line.
 *
 * <p>This thread uses only JDK classes. If it initialized a library's classes while the main thread
 * did the same, each thread could wait for a class initializer that the other thread is running,
 * and the two would deadlock.
 */
final class JdkWarmUp extends Thread {
    JdkWarmUp() {
        super("jdk-warm-up");
        setDaemon(true);
    }

    @Override
    public void run() {
        try {
            Selector.open().close();
            SocketChannel.open().close();
        } catch (IOException e) {
            // A command that needs a socket will get the same error, and will report it.
            Logger.getLogger(getName()).log(Level.FINE, "cannot open a socket", e);
        }
    }
}
