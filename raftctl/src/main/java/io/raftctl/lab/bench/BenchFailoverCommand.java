package io.raftctl.lab.bench;

import io.raftctl.cli.Deadline;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Option;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.lab.bench.ReadBackCheck.Verification;
import io.raftctl.lab.playground.LocalNode;
import io.raftd.client.LoadClient.Aim;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * {@code raftctl bench W7}: kills or pauses the leader of a temporary cluster, and measures the
 * time until a write succeeds again.
 */
final class BenchFailoverCommand extends Verb {
    private static final long TICK = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long FAULT_DELAY = TimeUnit.MILLISECONDS.toNanos(1500);
    private static final long FAULT_JITTER = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long FAILOVER_TIMEOUT = TimeUnit.SECONDS.toNanos(30);
    private static final Duration SETTLING = Duration.ofMillis(2500);
    private static final int CLIENTS = 3;
    private static final int KEYS = 10_000;
    private static final int SIZE = 256;
    private static final int MAX_IN_FLIGHT = 1500;
    private static final int MIN_WRITES_BEFORE_FAULT = 30;
    private static final int MAX_TRIALS = 1000;

    private final SplittableRandom random = new SplittableRandom();
    private final ValueGenerator values = new ValueGenerator(random.nextLong(), SIZE);
    private final WriteLedger ledger = new WriteLedger(KEYS, values);
    private long writes;
    private long acknowledged;
    private long unknown;
    private long errors;
    private final Value<Integer> trials =
            syntax.integer("--trials N", "number of measurements (default 5)").orElse(5);
    private final Flag stop =
            syntax.flag("--stop", "freeze the leader (SIGSTOP) instead of killing it");
    private final Option<Path> dir = syntax.path("--dir DIR", """
            create the temporary cluster under DIR (default: the system's temporary directory)
            """);

    BenchFailoverCommand() {
        super(Effect.CHANGES_LOCAL, """
                Measure the outage after a leader dies
                Starts a temporary cluster and opens one connection to each node. Sends 200 writes
                per second in total, round-robin. Then kills the leader (SIGKILL). The outage ends
                when a write that was sent after the kill succeeds.
                At the end, verifies the acknowledged writes and deletes the cluster.
                $ raftctl bench W7
                $ raftctl bench W7 --stop --trials 9 -o json
                """);
    }

    @Override
    protected void run() {
        LoadOptions.check("--trials", trials.get(), 1, MAX_TRIALS);
        List<Long> times = new ArrayList<>();
        Verification verification;
        try (BenchCluster cluster = BenchCluster.start(globals(), dir.get())) {
            for (int trial = 1; trial <= trials.get(); trial++) {
                times.add(trial(cluster).toMillis());
                globals()
                        .say("Trial " + trial + " of " + trials.get() + ": " + times.getLast()
                                + " ms");
                if (trial < trials.get()) {
                    Deadline.after(SETTLING).sleep();
                }
            }
            try (ClientTraffic traffic = new ClientTraffic(cluster.reach(), CLIENTS, Aim.LEADER)) {
                verification = new ReadBackCheck(traffic, CLIENTS, ledger).run();
            }
        }
        report(times, verification);
        LoadReport.check(verification);
    }

    private Duration trial(BenchCluster cluster) {
        LocalNode leader = cluster.leader();
        ProcessHandle process = BenchCluster.process(leader);
        try (ClientTraffic traffic = new ClientTraffic(cluster.reach(), CLIENTS, Aim.EACH)) {
            traffic.connect(CLIENTS);
            long faultDelay = FAULT_DELAY + random.nextLong(FAULT_JITTER);
            Duration time = nextSuccess(traffic, faultDelay, () -> {
                if (stop.isSet()) {
                    cluster.pause(leader, true);
                } else {
                    BenchCluster.sendKill(process);
                }
            });
            if (stop.isSet()) {
                cluster.pause(leader, false);
            } else {
                cluster.kill(leader);
                cluster.start(leader);
            }
            finish(traffic);
            cluster.awaitCaughtUp();
            return time;
        }
    }

    /**
     * Sends writes at a steady rate and injects the fault after {@code faultDelay} ns. Returns the
     * time from the fault to the first successful write. Writes sent before the fault do not count.
     */
    Duration nextSuccess(Traffic traffic, long faultDelay, Runnable fault) {
        long begin = traffic.now();
        long before = acknowledged;
        long[] faultAt = {Long.MAX_VALUE};
        long[] success = {Long.MAX_VALUE};
        for (long tick = 0; success[0] == Long.MAX_VALUE; ) {
            long due = begin + tick * TICK;
            traffic.turn(Math.min(due, faultAt[0] == Long.MAX_VALUE ? begin + faultDelay : due));
            long now = traffic.now();
            Failure.checkInterrupted();
            if (faultAt[0] == Long.MAX_VALUE && now >= begin + faultDelay) {
                checkService(acknowledged - before);
                faultAt[0] = now;
                fault.run();
            } else if (now >= due) {
                tick++;
                if (traffic.inFlight() < MAX_IN_FLIGHT) {
                    put(traffic, tick, faultAt[0] != Long.MAX_VALUE, success);
                }
            }
            if (now - begin > faultDelay + FAILOVER_TIMEOUT) {
                throw new Failure(
                                ErrorCode.NO_LEADER,
                                "no write succeeded for 30 s after the leader failed")
                        .withNext(BenchCluster.RETRY);
            }
        }
        return Duration.ofNanos(success[0] - faultAt[0]);
    }

    private static void checkService(long acknowledged) {
        if (acknowledged < MIN_WRITES_BEFORE_FAULT) {
            throw new Failure(
                            ErrorCode.FAILED,
                            "cannot measure a failover, because too few writes succeeded while the"
                                    + " leader was still up: " + acknowledged)
                    .withNext(BenchCluster.RETRY);
        }
    }

    private void put(Traffic traffic, long tick, boolean after, long[] success) {
        long write = writes++;
        int key = (int) (write % KEYS);
        byte[] value = values.blank();
        values.stamp(value, write);
        traffic.put((int) (tick % CLIENTS), KeyPicker.key(key), value, (code, response, body) -> {
            switch (code) {
                case OK -> {
                    acknowledged++;
                    ledger.acknowledged(key, write, response.getWritten().getRevision());
                    if (after && success[0] == Long.MAX_VALUE) {
                        success[0] = traffic.now();
                    }
                }
                case UNKNOWN_OUTCOME -> {
                    unknown++;
                    ledger.doubtful(key, write);
                }
                default -> errors++;
            }
        });
    }

    /**
     * Waits for the pending writes to complete. Their outcomes are needed to verify the stored
     * values later.
     */
    private static void finish(Traffic traffic) {
        while (traffic.inFlight() > 0) {
            traffic.turn(traffic.now() + FAULT_DELAY);
            Failure.checkInterrupted();
        }
    }

    private void report(List<Long> times, Verification verification) {
        String text = "median write outage of " + TimingReport.median(times)
                + " ms after the leader was "
                + (stop.isSet() ? "frozen" : "killed") + "\nTrials: " + Phrases.and(times) + " ms\n"
                + String.join("\n", LoadReport.describe(verification, false));
        print(new TimingReport(
                "W7",
                "failover",
                "Ms",
                times,
                text,
                json -> json.put("fault", stop.isSet() ? "stop" : "kill")
                        .put("acknowledged", acknowledged)
                        .put("failed", errors)
                        .put("inDoubt", unknown)
                        .put("wrong", verification.wrong())));
    }
}
