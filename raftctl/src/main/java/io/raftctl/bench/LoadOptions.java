package io.raftctl.bench;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.output.OutputFormat;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.TypeConversionException;

/**
 * The command-line options that shape the load of {@code bench put}, {@code get} and {@code mixed}.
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
    private int size = 256;
    private int keys = 10_000;
    private KeyDistribution distribution = KeyDistribution.UNIFORM;
    private @Nullable Duration warmup;

    private Duration duration = Duration.ofSeconds(10);

    void describe(Syntax syntax) {
        syntax.option("--clients")
                .label("N")
                .about("connections (default 8)")
                .takes(Integer.class, value -> clients = value);
        syntax.option("--inflight")
                .label("N")
                .about("requests under way at once, over all connections (default 64); with"
                        + " --rate: at most (default 1024 a connection)")
                .takes(Integer.class, value -> inflight = value);
        syntax.option("--rate")
                .label("N")
                .about("requests a second, each due at its time whatever became of those before;"
                        + " latency counts from then (default: each when one before it has ended)")
                .takes(Integer.class, value -> rate = value);
        syntax.option("--size")
                .label("B")
                .about("bytes of a value (default 256); from 16 on they tell their write")
                .takes(Integer.class, value -> size = value);
        syntax.option("--keys")
                .label("N")
                .about("how many keys (default 10000)")
                .takes(Integer.class, value -> keys = value);
        syntax.option("--distribution")
                .label("KIND")
                .about("how keys are chosen: uniform, zipf or sequential (default uniform)")
                .takes(
                        KeyDistribution.class,
                        LoadOptions::distribution,
                        value -> distribution = value);
        syntax.option("--warmup")
                .label("DURATION")
                .about("how long it runs before it counts (default: not at all)")
                .takes(Duration.class, value -> warmup = value);
        syntax.option("--duration")
                .label("DURATION")
                .about("how long it counts (default 10s)")
                .takes(Duration.class, value -> duration = value);
    }

    private static KeyDistribution distribution(String text) {
        for (KeyDistribution each : KeyDistribution.values()) {
            if (each.name().toLowerCase(Locale.ROOT).equals(text)) {
                return each;
            }
        }
        throw new TypeConversionException("'" + text + "' is none of uniform, zipf, sequential");
    }

    /** The {@code --every} option, which prints interim results while a load runs. */
    static final class Intervals {
        private @Nullable Duration every;

        void describe(Syntax syntax) {
            syntax.option("--every")
                    .label("DURATION")
                    .about("also print what was done in each DURATION, while it runs; not with"
                            + " -o json, which is one object")
                    .takes(Duration.class, value -> every = value);
        }

        /**
         * Returns the interval, or null if {@code --every} is absent. Fails if the option is
         * combined with {@code -o json}.
         */
        @Nullable
        Duration check(Globals globals) {
            if (every != null && globals.format() == OutputFormat.JSON) {
                throw Failure.usage("--every prints many objects: use it with -o jsonl");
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
        check("--inflight", concurrency, clients, max);
        check("--size", size, 0, MAX_SIZE);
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
                size,
                keys,
                distribution,
                rate,
                warmup == null ? Duration.ZERO : warmup,
                duration,
                0);
    }

    static void check(String option, int value, int min, int max) {
        if (value < min || value > max) {
            throw Failure.usage(option + " " + value + " is not within " + min + " to " + max);
        }
    }
}
