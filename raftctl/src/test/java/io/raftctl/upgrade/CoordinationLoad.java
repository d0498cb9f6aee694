package io.raftctl.upgrade;

import io.raftd.client.ClientOptions;
import io.raftd.client.api.HeldLock;
import io.raftd.client.api.KeyEvent;
import io.raftd.client.api.KeyWatch;
import io.raftd.client.api.Keys;
import io.raftd.client.api.RaftdClient;
import io.raftd.client.api.WatchOptions;
import io.raftd.protocol.Endpoint;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A test program that keeps locks and a watch at work until it receives a line on stdin. It holds a
 * lock of its own throughout, takes turns with the other instances under a shared lock, and watches
 * all keys. It prints {@code turn NUMBER TOKEN} and {@code saw REVISION TYPE KEY}, and ends with an
 * exception if an operation fails or a lock is lost or held twice.
 */
public final class CoordinationLoad {
    /** The key that counts the turns. Only the shared lock keeps its writers apart. */
    static final String TURNS = "turns";

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private CoordinationLoad() {}

    /** Takes a unique name, the endpoints, the first revision to watch, and the shared witness. */
    public static void main(String[] args) throws IOException, InterruptedException {
        ClientOptions options = new ClientOptions(Endpoint.parseList(args[1]), TIMEOUT, TIMEOUT);
        try (RaftdClient client = RaftdClient.connect(options);
                KeyWatch watch =
                        client.watch(Keys.prefix(""), WatchOptions.from(Long.parseLong(args[2])));
                HeldLock own = client.lock(args[0])) {
            while (System.in.available() == 0) {
                printThrough(watch, takeTurn(client, Path.of(args[3])));
                if (!own.isHeld()) {
                    throw new IllegalStateException(
                            "lost its lock: " + own.lost().join());
                }
            }
            printThrough(watch, client.fenced(own).put(args[0], "done"));
        }
    }

    /** Returns the revision of the turn's write. The witness is a file that only a holder has. */
    private static long takeTurn(RaftdClient client, Path witness)
            throws IOException, InterruptedException {
        HeldLock lock = client.lock("shared");
        Files.createFile(witness);
        long turn = 1 + Long.parseLong(client.get(TURNS).orElseThrow().value().toString());
        long revision = client.put(TURNS, Long.toString(turn));
        System.out.println("turn " + turn + " " + lock.token());
        Files.delete(witness);
        lock.release().join();
        return revision;
    }

    private static void printThrough(KeyWatch watch, long revision) throws InterruptedException {
        long seen = 0;
        while (seen < revision) {
            for (KeyEvent event : watch.next().events()) {
                seen = event.revision();
                System.out.println(
                        "saw " + seen + (event.isDelete() ? " DELETE " : " PUT ") + event.key());
            }
        }
    }
}
