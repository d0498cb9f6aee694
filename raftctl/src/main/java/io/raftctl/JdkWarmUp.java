package io.raftctl;

import java.io.IOException;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.text.DecimalFormatSymbols;
import java.util.Locale;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * A thread that initializes parts of the JDK while the main thread parses the command line. The
 * first request needs sockets, and the protobuf library needs a logger and number formats.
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
        Logger log = Logger.getLogger(getName());
        DecimalFormatSymbols.getInstance(Locale.US);
        try {
            Selector.open().close();
            SocketChannel.open().close();
        } catch (IOException e) {
            // A command that needs a socket will get the same error, and will report it.
            log.log(Level.FINE, "cannot open a socket", e);
        }
    }
}
