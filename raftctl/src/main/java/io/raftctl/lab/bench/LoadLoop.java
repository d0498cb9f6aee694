package io.raftctl.lab.bench;

import io.raftctl.cli.Failure;
import io.raftd.client.LoadClient.Completion;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Response;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Generates and measures one benchmark load, on a single thread.
 *
 * <p>If the plan sets no request rate, the load is closed-loop: a fixed number of requests are in
 * flight, and each completed request is replaced by a new request.
 *
 * <p>If the plan sets a rate, the load is open-loop: requests are due at fixed intervals, even if
 * earlier requests are still pending. Latency is measured from the due time, so it includes any
 * time that a request had to wait before being sent. Leaving that time out would hide stalls
 * ("coordinated omission").
 */
final class LoadLoop {
    private static final int DIGITS = 3;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    /** Receives periodic progress reports. */
    interface Watcher {
        /**
         * Reports the result so far. {@code rate} is the number of successful requests per second
         * since the last report, including warm-up requests.
         */
        void report(LoadResult soFar, long elapsedNs, long rate);
    }

    private final LoadPlan plan;
    private final Traffic traffic;
    private final ValueGenerator values;
    private final WriteLedger ledger;
    private final KeyPicker keys;
    private final Histogram latencyUs = new Histogram(DIGITS);
    private final ArrayDeque<Slot> free = new ArrayDeque<>();
    private final long begin;
    private final long measureFrom;
    private final long end;
    private long interval = SECOND;
    private long writes;
    private long issued;
    private long succeeded;
    private long ops;
    private long opsInTime;
    private long errors;
    private long unknown;
    private long finished;
    private @Nullable ErrorCode cause;

    /** Creates a load that starts at {@code traffic.now()}. */
    LoadLoop(
            LoadPlan plan,
            Traffic traffic,
            ValueGenerator values,
            WriteLedger ledger,
            KeyPicker keys) {
        this.plan = plan;
        this.traffic = traffic;
        this.values = values;
        this.ledger = ledger;
        this.keys = keys;
        begin = traffic.now();
        measureFrom = begin + plan.warmup().toNanos();
        end = measureFrom + plan.duration().toNanos();
        for (int i = 0; i < plan.inflight(); i++) {
            free.add(new Slot(i % plan.clients()));
        }
    }

    /**
     * Sets the sequence number of the first write. Pass the previous load's {@link #writes()} to
     * keep the numbers unique across loads.
     */
    LoadLoop after(long number) {
        writes = number;
        return this;
    }

    /** Sets the interval between progress reports. The default is one second. */
    LoadLoop every(Duration time) {
        interval = time.toNanos();
        return this;
    }

    /** Returns the number that the next write will get. */
    long writes() {
        return writes;
    }

    /** Holds one request in flight, and is reused for the next request. */
    private final class Slot implements Completion {
        private final int connection;
        private byte @Nullable [] value;
        private boolean reading;
        private int key;
        private long write;
        private long floor;
        private long from;

        Slot(int connection) {
            this.connection = connection;
        }

        void issue(long since) {
            issued++;
            from = since;
            key = keys.next();
            reading = keys.withProbability(plan.reads());
            if (reading) {
                floor = plan.stale() ? 0 : ledger.revision(key);
                traffic.get(connection, KeyPicker.key(key), plan.stale(), this);
            } else {
                if (value == null) {
                    value = values.blank();
                }
                write = writes++;
                values.stamp(value, write);
                traffic.put(connection, KeyPicker.key(key), value, this);
            }
        }

        @Override
        public void done(ErrorCode code, Response response, byte[] body) {
            long now = traffic.now();
            if (code == ErrorCode.OK || code == ErrorCode.NOT_FOUND) {
                succeeded++;
            }
            updateLedger(code, response, body);
            count(code, from, now);
            if (plan.rate() == null && isRunning(now)) {
                issue(now);
            } else {
                free.add(this);
            }
        }

        private void updateLedger(ErrorCode code, Response response, byte[] body) {
            if (!reading && code == ErrorCode.OK) {
                ledger.acknowledged(key, write, response.getWritten().getRevision());
            } else if (!reading && code == ErrorCode.UNKNOWN_OUTCOME) {
                ledger.doubtful(key, write);
            } else if (reading && !plan.stale() && code == ErrorCode.OK) {
                ledger.during(key, floor, response.getGot(), body);
            } else if (reading && !plan.stale() && code == ErrorCode.NOT_FOUND) {
                ledger.during(key, floor, null, body);
            }
        }
    }

    private boolean isRunning(long now) {
        return now < end && (plan.maxRequests() == 0 || issued < plan.maxRequests());
    }

    private void count(ErrorCode code, long from, long now) {
        if ((plan.rate() == null ? now : from) < measureFrom) {
            return;
        }
        switch (code) {
            case OK, NOT_FOUND -> {
                ops++;
                if (now <= end) {
                    opsInTime++;
                    finished = now;
                }
                latencyUs.recordValue(TimeUnit.NANOSECONDS.toMicros(Math.max(0, now - from)));
            }
            case UNKNOWN_OUTCOME -> unknown++;
            default -> errors++;
        }
        if (cause == null && errors + unknown > 0) {
            cause = code;
        }
    }

    /** Runs the load until all its requests have completed. */
    LoadResult run(Watcher watcher) {
        long reportedAt = begin;
        long succeededAtReport = 0;
        send(begin);
        long now = begin;
        while (isRunning(now)) {
            traffic.turn(Math.min(Math.min(end, reportedAt + interval), nextDue()));
            now = traffic.now();
            send(now);
            checkInterrupt();
            if (now - reportedAt >= interval) {
                long rate = Math.round(
                        (succeeded - succeededAtReport) * (double) SECOND / (now - reportedAt));
                watcher.report(measured(now), now - begin, rate);
                succeededAtReport = succeeded;
                reportedAt = now;
            }
        }
        while (traffic.inFlight() > 0) {
            traffic.turn(traffic.now() + SECOND);
            checkInterrupt();
        }
        return measured(plan.maxRequests() > 0 && issued >= plan.maxRequests() ? finished : end);
    }

    private LoadResult measured(long until) {
        return new LoadResult(
                Math.max(0, Math.min(until, end) - measureFrom),
                ops,
                opsInTime,
                errors,
                unknown,
                unsent(),
                cause,
                latencyUs);
    }

    /** Sends the requests that are due, as long as slots are free. */
    private void send(long now) {
        if (plan.rate() == null) {
            while (issued < plan.inflight() && isRunning(now)) {
                free.remove().issue(now);
            }
        } else {
            while (!free.isEmpty() && now < end && due(issued) <= now) {
                free.remove().issue(due(issued));
            }
        }
    }

    /** Returns the time at which the request with this number is due. */
    private long due(long number) {
        Integer rate = plan.rate();
        return rate == null ? begin : begin + number * SECOND / rate;
    }

    private long nextDue() {
        return plan.rate() == null || free.isEmpty() ? Long.MAX_VALUE : due(issued);
    }

    private long unsent() {
        Integer rate = plan.rate();
        if (rate == null) {
            return 0;
        }
        long all = (end - begin) / SECOND * rate + (end - begin) % SECOND * rate / SECOND;
        return Math.max(0, all - issued);
    }

    /** Fails if the thread is interrupted. Pending writes then have an unknown outcome. */
    private void checkInterrupt() {
        if (Thread.currentThread().isInterrupted()) {
            throw plan.writes()
                    ? new Failure(
                            ErrorCode.UNKNOWN_OUTCOME,
                            "interrupted: up to " + traffic.inFlight()
                                    + " writes in flight may still take effect")
                    : new Failure(ErrorCode.INTERRUPTED, "interrupted");
        }
    }
}
