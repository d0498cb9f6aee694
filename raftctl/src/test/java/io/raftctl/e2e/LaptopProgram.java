package io.raftctl.e2e;

import io.raftctl.cli.Cli;
import io.raftd.client.api.HeldLock;
import io.raftd.client.api.KeyWatch;
import io.raftd.client.api.Keys;
import io.raftd.client.api.RaftdClient;
import io.raftd.testing.Ended;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** What the {@link Laptop} does with the Java client. */
final class LaptopProgram {
    private LaptopProgram() {}

    static Ended run(Map<String, String> environment, String name) throws InterruptedException {
        Cli settings = new Cli();
        environment.forEach(settings::with);
        try (RaftdClient client = settings.globals().clients().api()) {
            return new Ended(0, name.equals("count") ? count(client) : lockAndWatch(client), "");
        }
    }

    private static String lockAndWatch(RaftdClient client) throws InterruptedException {
        try (KeyWatch watch = client.watch(Keys.prefix("java/"));
                HeldLock lock = client.lock("java")) {
            client.fenced(lock).put("java/a", "1");
            return watch.next().events().size() + " event";
        }
    }

    /** Increments a key until the key "stop" exists. Returns the number of increments. */
    private static String count(RaftdClient client) {
        long count = 0;
        while (client.get("stop").isEmpty()) {
            List<CompletableFuture<Long>> batch = Stream.generate(
                            () -> client.async().increment("count", 1))
                    .limit(20)
                    .toList();
            batch.forEach(CompletableFuture::join);
            count += batch.size();
        }
        return Long.toString(count);
    }
}
