package io.raftctl.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToIntFunction;

/**
 * Stands in for ssh and systemd. It offers a command for {@code raftctl restart} that passes the
 * node's id to the test, and exits with the code that the test returns.
 */
final class RestartHook implements AutoCloseable {
    private static final String SCRIPT = "exec 3<>/dev/tcp/127.0.0.1/$0; echo $1 >&3;"
            + " echo restarting $1; read code <&3; exit $code";

    private final ServerSocket server = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> serving;
    private volatile ToIntFunction<String> action;

    RestartHook(ToIntFunction<String> action) throws IOException {
        this.action = action;
        serving = CompletableFuture.runAsync(this::serve, task -> new Thread(task).start());
    }

    /** Replaces what the command does. */
    void on(ToIntFunction<String> next) {
        action = next;
    }

    /** Returns the ids for which the command has run, in order. */
    List<String> asked() {
        return asked;
    }

    /** Returns the arguments of raftctl. */
    String[] restart(String... options) {
        List<String> words = new ArrayList<>(List.of("restart", "--yes"));
        words.addAll(List.of(options));
        words.addAll(List.of("--", "bash", "-c", SCRIPT, "" + server.getLocalPort(), "{id}"));
        return words.toArray(String[]::new);
    }

    private void serve() {
        while (!server.isClosed()) {
            try (Socket command = server.accept()) {
                String id = new BufferedReader(
                                new InputStreamReader(command.getInputStream(), UTF_8))
                        .readLine();
                asked.add(id);
                command.getOutputStream().write((action.applyAsInt(id) + "\n").getBytes(UTF_8));
            } catch (IOException e) {
                if (!server.isClosed()) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        serving.join();
    }
}
