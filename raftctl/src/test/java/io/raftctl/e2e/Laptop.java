package io.raftctl.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.Gson;
import io.raftd.cluster.TestHost;
import io.raftd.protocol.Endpoint;
import io.raftd.testing.Ended;
import io.raftd.testing.Subprocess;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A machine that reaches one node only, as through {@code ssh -L}. It is a JVM in a network
 * namespace of its own, which runs raftctl's commands. The tunnel is a Unix socket.
 */
final class Laptop implements AutoCloseable {
    /** The tunnel's end inside the namespace. */
    static final String TUNNEL = "127.0.0.1:1023";

    private static final Gson GSON = new Gson();

    private final ServerSocketChannel tunnel;
    private final Process process;
    private final BufferedReader answers;
    private final PrintStream commands;

    private record Command(Map<String, String> environment, List<String> words) {}

    /** Skips the test if this machine cannot create the namespace. */
    static void needsNamespace() {
        Ended trial = Subprocess.of(
                        "sh",
                        "-c",
                        String.join(" ", TestHost.unshare("--net")) + " ip link set lo up")
                .run();
        assumeTrue(trial.exit() == 0, "needs user namespaces, unshare and ip");
    }

    Laptop(Path socket, String node) throws IOException {
        tunnel = ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(UnixDomainSocketAddress.of(socket));
        forward(tunnel, address(node));
        process = Subprocess.of(TestHost.unshare("--net"))
                .with("sh", "-c", "ip link set lo up && exec \"$@\"", "sh")
                .with(Subprocess.java(Laptop.class, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"))
                .with(socket.toString())
                .errors(Redirect.INHERIT)
                .start();
        answers = process.inputReader(UTF_8);
        commands = new PrintStream(process.getOutputStream(), true, UTF_8);
    }

    /** Runs raftctl with the cluster's credentials, and with the tunnel as the only endpoint. */
    Ended run(ProcessCluster cluster, String... words) {
        Map<String, String> environment = new HashMap<>(cluster.environment());
        environment.put("RAFTCTL_ENDPOINTS", TUNNEL);
        environment.put("RAFTCTL_TIMEOUT", ProcessCluster.BOUND.toSeconds() + "s");
        commands.println(GSON.toJson(new Command(environment, List.of(words))));
        try {
            return GSON.fromJson(
                    Objects.requireNonNull(answers.readLine(), "the laptop has exited"),
                    Ended.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        Subprocess.kill(process);
        tunnel.close();
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        forward(
                ServerSocketChannel.open().bind(address(TUNNEL)),
                UnixDomainSocketAddress.of(args[0]));
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        PrintStream out = new PrintStream(System.out, true, UTF_8);
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            Command command = GSON.fromJson(line, Command.class);
            out.println(GSON.toJson(
                    command.words.get(0).equals("java")
                            ? LaptopProgram.run(command.environment, command.words.get(1))
                            : Launchers.inside(command.environment, command.words)));
        }
    }

    private static InetSocketAddress address(String text) {
        Endpoint endpoint = Endpoint.parse(text);
        return new InetSocketAddress(endpoint.host(), endpoint.port());
    }

    private static void forward(ServerSocketChannel from, SocketAddress to) {
        until(from, () -> {
            while (true) {
                SocketChannel near = from.accept();
                until(near, () -> {
                    SocketChannel far = SocketChannel.open(to);
                    until(far, () -> copy(near, far));
                    copy(far, near);
                });
            }
        });
    }

    private static void copy(SocketChannel from, SocketChannel to) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(64 << 10);
        while (from.read(bytes.clear()) >= 0) {
            to.write(bytes.flip());
        }
    }

    private interface Work {
        void run() throws IOException;
    }

    /** Runs the work on a thread of its own. However it ends, the channel is closed, as by ssh. */
    private static void until(Closeable channel, Work work) {
        Thread thread = new Thread(() -> {
            try (channel) {
                work.run();
            } catch (IOException e) {
                // The client sees the closed connection.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }
}
