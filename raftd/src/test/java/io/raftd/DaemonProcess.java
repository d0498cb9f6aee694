package io.raftd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Runs raftd in a child process for a test, using the test's class path. {@link #close} kills the
 * process.
 */
public final class DaemonProcess implements AutoCloseable {
    public static final Duration SOON = Duration.ofSeconds(60);

    /** The start of Linux's default port range for outgoing connections. */
    private static final int EPHEMERAL = 32_768;

    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private final Process process;
    private final Path out;
    private final Path err;

    /**
     * Starts raftd. Its stdout and stderr go to new files in the directory {@code outputs}. The
     * names of these files start with {@code name}.
     */
    public DaemonProcess(Path outputs, String name, String... arguments) {
        this(outputs, name, List.of(), arguments);
    }

    /** Starts raftd through {@code wrapper}, a command that executes its remaining arguments. */
    public DaemonProcess(Path outputs, String name, List<String> wrapper, String... arguments) {
        List<String> command = new ArrayList<>(wrapper);
        command.addAll(List.of(
                JAVA,
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx" + System.getProperty("daemon.heap", "128m"),
                "-Xshare:auto",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        command.addAll(List.of(arguments));
        try {
            out = Files.createTempFile(outputs, name, ".out");
            err = Files.createTempFile(outputs, name, ".err");
            process = new ProcessBuilder(command)
                    .redirectOutput(out.toFile())
                    .redirectError(err.toFile())
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts raftd with stdout and stderr closed. */
    static DaemonProcess mute(Path outputs, String name, String... arguments) {
        List<String> shell = List.of("sh", "-c", "exec \"$@\" >&- 2>&-", "sh");
        return new DaemonProcess(outputs, name, shell, arguments);
    }

    /**
     * Returns a loopback port that is free now. The port is below the ephemeral range, so no
     * outgoing connection takes it while the daemon is down.
     */
    public static int freePort() throws IOException {
        int port = 0;
        while (!isFree(port)) {
            port = ThreadLocalRandom.current().nextInt(EPHEMERAL / 3, EPHEMERAL);
        }
        return port;
    }

    /** Returns whether the port can be bound on the loopback interface. */
    public static boolean isFree(int port) throws IOException {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return port == socket.getLocalPort();
        } catch (BindException taken) {
            return false;
        }
    }

    public long pid() {
        return process.pid();
    }

    public String out() {
        return read(out);
    }

    public String err() {
        return read(err);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public DaemonProcess awaitReady() {
        await().atMost(SOON).until(() -> out().endsWith("\n") || !process.isAlive());
        assertThat(out()).as(err()).startsWith("raftd ready ");
        return this;
    }

    public void awaitLog(String text) {
        await().atMost(SOON).until(() -> err().contains(text) || !process.isAlive());
        assertThat(err()).contains(text);
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Sends a signal. The name has no SIG prefix, for example {@code TERM}. */
    public void signal(String name) throws IOException, InterruptedException {
        new ProcessBuilder("kill", "-" + name, Long.toString(pid())).start().waitFor();
    }

    public int stop() throws IOException, InterruptedException {
        signal("TERM");
        return exitCode();
    }

    public int exitCode() throws InterruptedException {
        assertThat(process.waitFor(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();
        return process.exitValue();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
