package io.raftctl.bench;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.OptionValues;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Syntax;
import io.raftctl.output.OutputFormat;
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

    private int clients = 8;
    private @Nullable Integer inflight;
    private @Nullable Integer rate;
    private long size = 256;
    private int keys = 10_000;
    private KeyDistribution distribution = KeyDistribution.UNIFORM;
    private @Nullable Duration warmup;

    private Duration duration = Duration.ofSeconds(10);

    void describe(Syntax syntax) {
        syntax.option("--clients")
                .label("N")
                .about("number of connections (default 8)")
                .takes(Integer.class, value -> clients = value);
        syntax.option("--inflight")
                .label("N")
                .about("requests in flight over all connections (default 64). With --rate, N"
                        + " is only an upper limit (default 1024 per connection)")
                .takes(Integer.class, value -> inflight = value);
        syntax.option("--rate")
                .label("N")
                .about("send N requests per second on a fixed schedule. If a request is sent"
                        + " late, its latency includes that delay. Without --rate, a"
                        + " request is sent whenever another completes")
                .takes(Integer.class, value -> rate = value);
        syntax.option("--size")
                .label("SIZE")
                .about("size of a value, such as 256 or 64KiB (default 256); values under 16 B"
                        + " cannot be fully verified")
                .takes(Long.class, OptionValues::size, value -> size = value);
        syntax.option("--keys")
                .label("N")
                .about("number of keys (default 10000)")
                .takes(Integer.class, value -> keys = value);
        syntax.option("--distribution")
                .label("KIND")
                .about("how keys are chosen: uniform, zipf or sequential (default uniform)")
                .takes(KeyDistribution.class, value -> distribution = value);

        syntax.option("--warmup")
                .label("DURATION")
                .about("how long to run before measuring (default: no warm-up)")
                .takes(Duration.class, value -> warmup = value);
        syntax.option("--duration")
                .label("DURATION")
                .about("how long to measure (default 10s)")
                .takes(Duration.class, value -> duration = value);
    }

    /** The {@code --interval} option, which prints interim results while a load runs. */
    static final class Intervals {
        private @Nullable Duration every;

        void describe(Syntax syntax) {
            SharedOptions.interval(syntax, "--every")
                    .about("also print interim results at this interval (cannot be used with -o"
                            + " json)")
                    .takes(Duration.class, value -> every = value);
        }

        /**
         * Returns the interval, or null if {@code --interval} is absent. Fails if the option is
         * combined with {@code -o json}.
         */
        @Nullable
        Duration check(Globals globals) {
            if (every != null && globals.format() == OutputFormat.JSON) {
                throw Failure.usage("--interval cannot be used with -o json").withNext("-o jsonl");
            }
            return every;
        }
    }

    /**
     * Validates the options and returns a plan in which {@code reads} percent of the requests are
     * reads.
     */
    LoadPlan plan(String op, int reads, boolean stale) {
        check("--clients", clients, 1, MAX_CLIENTS);
        int max = clients * WINDOW;
        int concurrency = inflight != null
                ? inflight
                : rate != null ? max : Math.max(clients, DEFAULT_INFLIGHT);
        if (concurrency < clients || concurrency > max) {
            check("--inflight", concurrency, 1, MAX_CLIENTS * WINDOW);
            int fitting = concurrency < clients ? concurrency : (concurrency + WINDOW - 1) / WINDOW;
            throw Failure.usage("--inflight " + concurrency + " does not fit "
                            + Phrases.count(clients, "connection"))
                    .withDetails(List.of("each connection carries 1 to " + WINDOW + " requests"))
                    .withNext("--inflight " + concurrency + " --clients " + fitting);
        }
        if (size < 0 || size > MAX_SIZE) {
            throw Failure.usage("--size of " + size + " bytes is not between 0 and "
                            + Phrases.size(MAX_SIZE))
                    .withNext("--size 64KiB");
        }
        check("--keys", keys, 1, MAX_KEYS);
        if (rate != null) {
            check("--rate", rate, 1, MAX_RATE);
        }
        return new LoadPlan(
                op,
                null,
                reads,
                stale,
                clients,
                concurrency,
                (int) size,
                keys,
                distribution,
                rate,
                warmup == null ? Duration.ZERO : warmup,
                duration,
                0);
    }

    static void check(String option, int value, int min, int max) {
        if (value < min || value > max) {
            throw Failure.usage(option + " " + value + " is not between " + min + " and " + max)
                    .withNext(option + " " + (value < min ? min : max));
        }
    }
}
