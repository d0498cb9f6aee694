package io.raftctl.members.readlease;

import io.raftctl.cli.Failure;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.Text;
import io.raftctl.cluster.view.Lease;
import io.raftd.text.Phrases;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses and formats the two settings of a read lease: the duration and the maximum clock drift.
 */
final class ReadLeaseTerms {
    /** One part per million is 0.0001%, so a percentage has at most four decimals. */
    private static final int DECIMALS = 4;

    private static final Pattern PERCENTAGE =
            Pattern.compile("[0-9]{1,3}(\\.[0-9]{1," + DECIMALS + "})?%");
    private static final long MAX_DRIFT_PPM = 1_000_000;

    /** The limits on the duration match those that raftd enforces. */
    private static final Duration SHORTEST = Duration.ofMillis(10);

    private static final Duration LONGEST = Duration.ofMinutes(10);

    private ReadLeaseTerms() {}

    /** Builds a lease from the option values, or fails with a usage error. */
    static Lease of(Duration duration, String maxDrift) {
        if (duration.compareTo(SHORTEST) < 0 || duration.compareTo(LONGEST) > 0) {
            throw Failure.usage("--duration " + Text.exactly(duration.toMillis())
                            + " is out of range: it must be between "
                            + Text.exactly(SHORTEST.toMillis()) + " and "
                            + Text.exactly(LONGEST.toMillis()))
                    .withNext("--duration 1s");
        }
        if (!PERCENTAGE.matcher(maxDrift).matches()) {
            throw Failure.usage("--max-drift '" + maxDrift
                            + "' is invalid: it must be a percentage with at most " + DECIMALS
                            + " decimals")
                    .withNext("use a value such as 1% or 0.05%");
        }
        long ppm = new BigDecimal(maxDrift.substring(0, maxDrift.length() - 1))
                .movePointRight(DECIMALS)
                .longValueExact();
        if (ppm < 1 || ppm > MAX_DRIFT_PPM) {
            throw Failure.usage("--max-drift " + maxDrift + " is out of range: it must be between "
                            + percentage(1) + " and " + percentage(MAX_DRIFT_PPM))
                    .withNext("--max-drift 1%");
        }
        return new Lease(duration.toMillis(), ppm);
    }

    /**
     * Formats a duration for use in a message. The value is not rounded, because rounding would
     * hide the small allowance for clock drift.
     */
    static String duration(long ms) {
        return ms % 1000 == 0 ? Phrases.duration(ms) : ms + " ms";
    }

    /** Formats parts per million as a percentage, such as {@code 0.05%}. */
    static String percentage(long ppm) {
        return BigDecimal.valueOf(ppm, DECIMALS).stripTrailingZeros().toPlainString() + "%";
    }

    /** Writes the JSON field {@code lease}. */
    static void json(Json json, @Nullable Lease lease) {
        if (lease == null) {
            json.nothing("lease");
        } else {
            json.object(
                    "lease",
                    () -> json.put("durationMs", lease.durationMs())
                            .put("maxDriftPpm", lease.maxDriftPpm())
                            .put("trustedMs", lease.trustedMs()));
        }
    }
}
