package io.raftctl.lab.bench;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Option;
import io.raftctl.cli.OptionValues;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Value;
import io.raftctl.cli.output.OutputFormat;
import io.raftd.text.Phrases;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The command-line options that {@code bench put}, {@code bench get} and {@code bench mixed} share.
 * The options set the load that the benchmark generates, such as its request rate and duration.
 */
final class LoadOptions {
    /** The maximum number of pending requests on one connection. */
    private static final int WINDOW = 1024;

    private static final int DEFAULT_INFLIGHT = 64;
    private static final int MAX_CLIENTS = 1000;
    private static final int MAX_KEYS = 10_000_000;
    private static final int MAX_SIZE = 16 << 20;
    private static final int MAX_RATE = 10_000_000;

    private final Value<Integer> clients;
    private final Option<Integer> inflight;
    private final Option<Integer> rate;
    private final Value<Long> size;
    private final Value<Integer> keys;
    private final Value<KeyDistribution> distribution;
    private final Option<Duration> warmup;
    private final Value<Duration> duration;

    LoadOptions(Syntax syntax) {
        clients = syntax.integer("--clients N", "number of connections (default 8)")
                .orElse(8);
        inflight = syntax.integer("--inflight N", """
                total number of requests in flight across all connections (default 64). With --rate,
                N is only an upper limit (default 1024 per connection)
                """);
        rate = syntax.integer("--rate N", """
                send N requests per second on a fixed schedule. If a request is sent late, its
                latency includes that delay. Without --rate, a request is sent whenever another
                completes
                """);
        size = syntax.option("--size SIZE", Long.class, OptionValues::size, """
                size of a value, such as 256 or 64KiB (default 256); values under 16 B cannot be
                fully verified
                """).orElse(256L);
        keys = syntax.integer("--keys N", "number of keys (default 10000)").orElse(10_000);
        distribution = syntax.option("--distribution KIND", KeyDistribution.class, """
                how keys are chosen: uniform, zipf or sequential (default uniform)
                """)
                .orElse(KeyDistribution.UNIFORM);
        warmup = syntax.duration("--warmup DURATION", """
                how long to run before measuring (default: no warm-up)
                """);
        duration = syntax.duration("--duration DURATION", "how long to measure (default 10s)")
                .orElse(Duration.ofSeconds(10));
    }

    /** The {@code --interval} option, which prints interim results while a load runs. */
    static final class Intervals {
        private final Option<Duration> every;

        Intervals(Syntax syntax) {
            every = SharedOptions.interval(syntax, "--every", """
                also print interim results at this interval (cannot be used with -o json)
                """);
        }

        /**
         * Returns the interval, or null if {@code --interval} is absent. Fails if the option is
         * combined with {@code -o json}.
         */
        @Nullable
        Duration check(Globals globals) {
            if (every.get() != null && globals.format() == OutputFormat.JSON) {
                throw Failure.usage("--interval cannot be used with -o json").withNext("-o jsonl");
            }
            return every.get();
        }
    }

    /**
     * Validates the options and returns a plan in which {@code reads} percent of the requests are
     * reads.
     */
    LoadPlan plan(String op, int reads, boolean stale) {
        check("--clients", clients.get(), 1, MAX_CLIENTS);
        int max = clients.get() * WINDOW;
        int concurrency = inflight.get() != null
                ? inflight.get()
                : rate.get() != null ? max : Math.max(clients.get(), DEFAULT_INFLIGHT);
        if (concurrency < clients.get() || concurrency > max) {
            check("--inflight", concurrency, 1, MAX_CLIENTS * WINDOW);
            int fitting =
                    concurrency < clients.get() ? concurrency : (concurrency + WINDOW - 1) / WINDOW;
            throw Failure.usage("--inflight " + concurrency + " is out of range for "
                            + Phrases.count(clients.get(), "connection"))
                    .withDetails(List.of(
                            "each connection must have 1 to " + WINDOW + " requests in flight"))
                    .withNext("--inflight " + concurrency + " --clients " + fitting);
        }
        if (size.get() < 0 || size.get() > MAX_SIZE) {
            throw Failure.usage("--size of " + size.get() + " bytes is not between 0 and "
                            + Phrases.size(MAX_SIZE))
                    .withNext("--size 64KiB");
        }
        check("--keys", keys.get(), 1, MAX_KEYS);
        if (rate.get() != null) {
            check("--rate", rate.get(), 1, MAX_RATE);
        }
        return new LoadPlan(
                op,
                null,
                reads,
                stale,
                clients.get(),
                concurrency,
                size.get().intValue(),
                keys.get(),
                distribution.get(),
                rate.get(),
                warmup.get() == null ? Duration.ZERO : warmup.get(),
                duration.get(),
                0);
    }

    static void check(String option, int value, int min, int max) {
        if (value < min || value > max) {
            throw Failure.usage(option + " " + value + " is not between " + min + " and " + max)
                    .withNext(option + " " + (value < min ? min : max));
        }
    }
}
