package io.raftd.metrics;

import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ResponseOrBuilder;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Counts and times the answers to one type of request. Only the event loop records answers. Any
 * thread may read the results.
 */
public final class RequestMeter {
    private final AtomicLongArray answers = new AtomicLongArray(ErrorCode.values().length);
    private final DurationBuckets durations = new DurationBuckets();

    /** Returns a new meter for each type. */
    public static Map<RequestType, RequestMeter> perType() {
        Map<RequestType, RequestMeter> meters = new EnumMap<>(RequestType.class);
        for (RequestType type : RequestType.values()) {
            meters.put(type, new RequestMeter());
        }
        return meters;
    }

    /**
     * Records an answer. {@code ns} is the time from the request's arrival until the answer was
     * ready.
     */
    public void record(ResponseOrBuilder answer, long ns) {
        int code = answer.getCode();
        answers.lazySet(code, answers.get(code) + 1);
        durations.record(ns);
    }

    /** Returns the number of answers with this code. */
    public long count(ErrorCode code) {
        return answers.get(code.number());
    }

    public DurationBuckets durations() {
        return durations;
    }
}
