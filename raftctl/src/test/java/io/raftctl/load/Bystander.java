package io.raftctl.load;

import static io.raftctl.sizes.SizedCluster.PATIENCE;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.function.Executable;

/**
 * A modest client. It repeats four steps, each on its own thread, and notes their longest waits.
 */
final class Bystander {
    static final Duration PAUSE = Duration.ofMillis(100);

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(4);
    private final List<Step> steps = new ArrayList<>();
    private final Map<String, Throwable> failures = new ConcurrentHashMap<>();

    private final class Step implements Runnable {
        private final String name;
        private final Executable action;
        private long longestNanos;

        Step(String name, Executable action) {
            this.name = name;
            this.action = action;
        }

        @Override
        public void run() {
            long start = System.nanoTime();
            try {
                action.execute();
            } catch (Throwable e) {
                failures.putIfAbsent(name, e);
            }
            longestNanos = Math.max(longestNanos, System.nanoTime() - start);
        }
    }

    Bystander(StoreClient store, String lock, Executable status) throws Exception {
        repeat(new Step("renewal", store.lock(lock)), PAUSE);
        repeat(new Step("read", () -> store.list("small")), PAUSE);
        repeat(new Step("write", () -> store.put("small", 100)), PAUSE);
        repeat(new Step("status", status), Duration.ofSeconds(1));
    }

    private void repeat(Step step, Duration pause) {
        steps.add(step);
        threads.scheduleWithFixedDelay(step, 0, pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Waits for the steps in progress. */
    void stop() throws InterruptedException {
        threads.shutdown();
        if (!threads.awaitTermination(2 * PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
            throw new AssertionError("the bystander hangs");
        }
    }

    /** Returns each step's longest wait in seconds, as the cells of a table. */
    String waits() {
        return steps.stream()
                .map(step -> String.format(Locale.ROOT, "%8.2f", step.longestNanos / 1e9))
                .collect(Collectors.joining());
    }

    /** Returns each step's first failure. */
    List<String> failures() {
        return failures.entrySet().stream()
                .map(failure -> "the bystander's " + failure.getKey() + ": " + failure.getValue())
                .toList();
    }
}
