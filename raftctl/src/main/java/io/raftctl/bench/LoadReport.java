package io.raftctl.bench;

import io.raftctl.bench.ReadBackCheck.Verification;
import io.raftctl.cli.Failure;
import io.raftctl.output.Document;
import io.raftctl.output.Json;
import io.raftctl.output.TextPage;
import io.raftd.protocol.ErrorCode;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Prints the final result of a benchmark load as text or JSON.
 *
 * @param verification the result of reading the keys back, or null if nothing was written
 */
record LoadReport(
        LoadPlan plan, LoadResult measured, @Nullable Verification verification)
        implements Document {
    @Override
    public void text(TextPage page) {
        String name = plan.workload() == null ? plan.op() : plan.workload() + ", " + plan.op();
        page.line("%s: %d ops in %d ms, %.0f a second; p50 %d us, p99 %d us, max %d us%s"
                .formatted(
                        name,
                        measured.ops(),
                        durationMs(),
                        measured.opsPerSecond(),
                        measured.percentile(50),
                        measured.percentile(99),
                        measured.latencyUs().getMaxValue(),
                        measured.errors() + measured.unknown() == 0
                                ? ""
                                : "; " + measured.errors() + " errors, " + measured.unknown()
                                        + " unknown, the first " + measured.cause()));
        if (measured.unsent() > 0) {
            page.line("not kept up: " + measured.unsent() + " requests were due and not sent, of "
                    + plan.rate() + " a second");
        }
        if (verification != null) {
            page.line(describe(verification));
        }
    }

    private static String describe(Verification verification) {
        StringBuilder text = new StringBuilder("verified: ").append(verification.keys());
        text.append(verification.sample() ? " keys, a sample, read back" : " keys read back");
        if (verification.overwritten() > 0) {
            text.append(", ")
                    .append(verification.overwritten())
                    .append(" overwritten by another run");
        }
        if (verification.unread() > 0) {
            text.append(", ").append(verification.unread()).append(" more could not be");
        }
        return text.append(", ").append(verification.wrong()).append(" wrong").toString();
    }

    private long durationMs() {
        return TimeUnit.NANOSECONDS.toMillis(measured.durationNs());
    }

    @Override
    public void json(Json json) {
        json.put("op", plan.op())
                .put("workload", plan.workload())
                .put("clients", plan.clients())
                .put("inflight", plan.inflight())
                .put("sizeBytes", plan.size())
                .put("durationMs", durationMs())
                .put("ops", measured.ops())
                .put("opsPerSecond", measured.opsPerSecond())
                .put("errors", measured.errors())
                .put("unknown", measured.unknown())
                .object("latency", () -> latency(json))
                .put("loop", plan.rate() == null ? "closed" : "open")
                .put("ratePerSecond", plan.rate())
                .put("unsent", plan.rate() == null ? null : measured.unsent())
                .put(
                        "firstError",
                        measured.cause() == null ? null : measured.cause().name())
                .put("keys", plan.keys())
                .put("distribution", plan.distribution().name().toLowerCase(Locale.ROOT))
                .put("readPercent", plan.reads())
                .put("warmupMs", plan.warmup().toMillis());
        if (verification == null) {
            json.nothing("verified");
        } else {
            json.object(
                    "verified",
                    () -> json.put("keys", verification.keys())
                            .put("sample", verification.sample())
                            .put("overwritten", verification.overwritten())
                            .put("unread", verification.unread())
                            .put("wrong", verification.wrong()));
        }
    }

    private void latency(Json json) {
        json.put("p50Us", measured.percentile(50))
                .put("p90Us", measured.percentile(90))
                .put("p99Us", measured.percentile(99))
                .put("p999Us", measured.percentile(99.9))
                .put("maxUs", measured.latencyUs().getMaxValue());
    }

    /** Fails if a read returned a wrong value or a written key could not be read back. */
    void check() {
        check(verification);
    }

    /** Fails if a read returned a wrong value or a written key could not be read back. */
    static void check(@Nullable Verification verification) {
        if (verification != null && verification.firstProblem() != null) {
            throw new Failure(
                    ErrorCode.DIVERGED,
                    verification.wrong() + " wrong reads, the first: "
                            + verification.firstProblem());
        }
        if (verification != null && verification.cause() != null) {
            throw new Failure(
                    verification.cause(), verification.unread() + " keys could not be read back");
        }
    }
}
