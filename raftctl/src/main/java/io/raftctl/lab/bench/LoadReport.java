package io.raftctl.lab.bench;

import io.raftctl.cli.Failure;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftctl.lab.bench.ReadBackCheck.Verification;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Prints the final result of a benchmark load as text or JSON.
 *
 * @param verification the result of reading the keys back, or null if nothing was written
 * @param keysStay whether the written keys stay in the cluster
 */
record LoadReport(
        LoadPlan plan, LoadResult measured, @Nullable Verification verification, boolean keysStay)
        implements Document {
    @Override
    public void text(TextPage page) {
        String name = plan.workload() == null ? plan.op() : plan.workload();
        page.line(name + ": "
                + throughput(plan, measured.ops(), durationMs(), measured.opsPerSecond())
                + (measured.ops() == 0 ? "" : "; " + latencies()));
        if (measured.cause() != null) {
            page.line(failures(measured.errors(), measured.unknown()));
            page.line("  first error: " + measured.cause() + " ("
                    + measured.cause().cause() + ")");
        }
        if (measured.unsent() > 0) {
            page.line("Did not reach the target rate of " + plan.rate() + "/s: "
                    + Phrases.count(measured.unsent(), "request was", "requests were")
                    + " scheduled but never sent");
        }
        if (verification != null) {
            describe(verification, keysStay).forEach(page::line);
        }
    }

    /** Returns a phrase such as "86930 writes in 10 s, 8693/s". */
    static String throughput(LoadPlan plan, long ops, long ms, double perSecond) {
        String noun = plan.reads() == 0 ? "write" : plan.writes() ? "request" : "read";
        return Phrases.count(ops, noun) + " in " + Phrases.duration(ms) + ", "
                + Math.round(perSecond) + "/s";
    }

    static String failures(long errors, long unknown) {
        return errors + " failed, " + unknown + " with unknown outcome";
    }

    private String latencies() {
        return "p50 " + Phrases.latency(measured.percentile(50)) + ", p99 "
                + Phrases.latency(measured.percentile(99)) + ", max "
                + Phrases.latency(measured.latencyUs().getMaxValue());
    }

    /** Returns the lines that report a verification. */
    static List<String> describe(Verification result, boolean keysStay) {
        List<String> lines = new ArrayList<>();
        lines.add("Verified " + (result.sample() ? "a sample of " : "")
                + Phrases.count(result.keys(), "key") + ": "
                + (result.wrong() == 0 ? "no errors" : Phrases.count(result.wrong(), "error"))
                + (keysStay ? ". The keys remain in the cluster, under bench/." : ""));
        if (result.overwritten() > 0) {
            lines.add("Another bench overwrote " + Phrases.count(result.overwritten(), "key"));
        }
        if (result.unread() > 0) {
            lines.add(Phrases.count(result.unread(), "key") + " could not be read back");
        }
        return lines;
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

    /** Fails if the verification has failed, or every request. */
    void check() {
        check(verification);
        if (measured.ops() == 0 && measured.cause() != null) {
            throw new Failure(
                            measured.cause(),
                            "no request succeeded: " + measured.cause().cause())
                    .withNext(Step.run("doctor"));
        }
    }

    /** Fails if a read returned a wrong value or a written key could not be read back. */
    static void check(@Nullable Verification verification) {
        if (verification != null && verification.firstProblem() != null) {
            throw new Failure(
                            ErrorCode.DIVERGED,
                            Phrases.count(verification.wrong(), "read") + " returned wrong data")
                    .withDetails(List.of(verification.firstProblem()))
                    .withNext(
                            Step.run("log", "compare"),
                            Step.note(
                                    "if several benchmarks ran at once, repeat them with --keep"));
        }
        if (verification != null && verification.cause() != null) {
            throw new Failure(
                            verification.cause(),
                            "cannot verify " + Phrases.count(verification.unread(), "key") + ": "
                                    + verification.cause().cause())
                    .withNext(Step.run("doctor"));
        }
    }
}
