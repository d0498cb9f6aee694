package io.raftctl.lab.bench;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.lab.bench.ReadBackCheck.Verification;
import io.raftd.client.ClientOptions;
import io.raftd.client.LoadClient.Aim;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Fence;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One benchmark run against a cluster. A run is a series of loads on the same keys, such as a
 * warm-up followed by a measurement. The run records the writes of every load and verifies those
 * writes at the end.
 */
final class LoadRun {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final int FILL_IN_FLIGHT = 512;
    private static final int CLIENTS = 8;

    private final Globals globals;
    private final ClientOptions reach;
    /** The id of the cluster to use, or null to accept whichever cluster answers. */
    private final @Nullable UUID cluster;

    private final @Nullable Fence fence;
    private final SplittableRandom random = new SplittableRandom();
    private final ValueGenerator values;
    private final WriteLedger ledger;
    private final boolean keysStay;
    private long writes;
    private boolean sawAnotherRun;

    /** Creates a run against a temporary cluster, with values of {@code size} bytes. */
    LoadRun(Globals globals, ClientOptions reach, int keys, int size) {
        this(globals, reach, null, null, keys, size, false);
    }

    LoadRun(
            Globals globals,
            ClientOptions reach,
            @Nullable UUID cluster,
            @Nullable Fence fence,
            int keys,
            int size,
            boolean keysStay) {
        this.globals = globals;
        this.reach = reach;
        this.cluster = cluster;
        this.fence = fence;
        this.keysStay = keysStay;
        values = new ValueGenerator(random.nextLong(), size);
        ledger = new WriteLedger(keys, values);
    }

    /** Returns whether this run wrote the value. */
    boolean wrote(ByteString value) {
        return values.isFromThisRun(value);
    }

    /** Returns whether the verification found that another run had overwritten a key. */
    boolean sawAnotherRun() {
        return sawAnotherRun;
    }

    /** Writes every key once. */
    void fill(int keys, int size) {
        globals.say("Writing " + Phrases.count(keys, "key") + " first");
        LoadPlan plan = new LoadPlan(
                "put",
                null,
                0,
                false,
                CLIENTS,
                FILL_IN_FLIGHT,
                size,
                keys,
                KeyDistribution.SEQUENTIAL,
                null,
                Duration.ZERO,
                Duration.ofDays(1),
                keys);
        LoadResult filled = apply(plan, "Writing");
        if (filled.cause() != null) {
            throw new Failure(
                            filled.cause(),
                            "cannot write " + (keys - filled.ops()) + " of "
                                    + Phrases.count(keys, "key") + ": "
                                    + filled.cause().cause())
                    .withNext(
                            filled.cause() == ErrorCode.TOO_LARGE
                                    ? Step.of("use a smaller --size")
                                    : Step.run("doctor"));
        }
    }

    /** Runs a load to completion. The progress display shows {@code label}. */
    LoadResult apply(LoadPlan plan, String label) {
        return apply(plan, label, SECOND, soFar -> {});
    }

    private LoadResult apply(
            LoadPlan plan, String label, Duration interval, Consumer<LoadResult> listener) {
        Aim aim = plan.stale() ? Aim.SPREAD : Aim.LEADER;
        KeyPicker keys = new KeyPicker(plan.distribution(), plan.keys(), random.nextLong());
        try (ClientTraffic traffic = new ClientTraffic(reach, cluster, plan.clients(), aim)) {
            if (fence != null) {
                traffic.fence(fence, () -> globals.fence().lost("bench has stopped"));
            }
            traffic.connect(plan.clients());
            LoadLoop loop = new LoadLoop(plan, traffic, values, ledger, keys)
                    .after(writes)
                    .every(interval);
            long total = plan.warmup().plus(plan.duration()).toSeconds();
            LoadResult measured = loop.run((soFar, elapsedNs, rate) -> {
                listener.accept(soFar);
                globals.progress()
                        .show(
                                plan.maxRequests() > 0
                                        ? soFar.ops()
                                        : TimeUnit.NANOSECONDS.toSeconds(elapsedNs),
                                plan.maxRequests() > 0 ? plan.maxRequests() : total,
                                progressText(label, soFar, rate));
            });
            writes = loop.writes();
            return measured;
        }
    }

    private static String progressText(String label, LoadResult soFar, long rate) {
        String trouble = soFar.errors() + soFar.unknown() == 0
                ? ""
                : "; " + LoadReport.failures(soFar.errors(), soFar.unknown()) + " (" + soFar.cause()
                        + ")";
        String latency = soFar.ops() == 0 ? "" : ", p99 " + Phrases.latency(soFar.percentile(99));
        return label + ": " + rate + "/s" + latency + trouble;
    }

    /** Prints a report for each interval after the warm-up. */
    private final class IntervalPrinter implements Consumer<LoadResult> {
        private final LoadPlan plan;
        private @Nullable LoadResult before;

        IntervalPrinter(LoadPlan plan) {
            this.plan = plan;
        }

        @Override
        public void accept(LoadResult soFar) {
            if (soFar.durationNs() > 0) {
                long now = System.currentTimeMillis();
                globals.output().print(IntervalReport.between(plan, now, before, soFar));
                before = soFar;
            }
        }
    }

    /** Reads the written keys back. Returns null if nothing was written. */
    @Nullable
    Verification verify() {
        if (writes == 0) {
            return null;
        }
        try (ClientTraffic traffic = new ClientTraffic(reach, cluster, CLIENTS, Aim.LEADER)) {
            return new ReadBackCheck(traffic, CLIENTS, ledger).run();
        }
    }

    /**
     * Runs a load, verifies its writes, and prints the result.
     *
     * @param every the interval between interim reports, or null for no interim reports
     */
    void measure(LoadPlan plan, @Nullable Duration every) {
        String label = plan.workload() == null ? plan.op() : plan.workload();
        LoadResult measured = every == null
                ? apply(plan, label)
                : apply(plan, label, every, new IntervalPrinter(plan));
        Verification verification = verify();
        sawAnotherRun = verification != null && verification.overwritten() > 0;
        LoadReport report = new LoadReport(plan, measured, verification, keysStay);
        globals.output().print(report);
        report.check();
    }
}
