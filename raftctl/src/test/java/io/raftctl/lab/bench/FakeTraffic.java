package io.raftctl.lab.bench;

import com.google.protobuf.ByteString;

import io.raftd.client.LoadClient.Completion;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Got;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.Written;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.LongUnaryOperator;

/** An in-memory store for benchmark tests. Its simulated clock advances only in {@link #turn}. */
final class FakeTraffic implements Traffic {
    /** The stored revision and value of a key. */
    record Stored(long revision, byte[] value) {}

    private record Answer(
            long at,
            long number,
            ErrorCode code,
            Response response,
            byte[] body,
            Completion completion) {}

    private final PriorityQueue<Answer> answers = new PriorityQueue<>(
            Comparator.comparingLong(Answer::at).thenComparingLong(Answer::number));
    private final Map<ByteString, Stored> stored = new HashMap<>();
    private final LongUnaryOperator answeredAt;
    private final List<Long> sent = new ArrayList<>();
    private final Map<Long, ErrorCode> outcomes = new HashMap<>();
    private long now;
    private long revision;

    /** Creates a store. {@code answeredAt} maps a request's send time to the time of its answer. */
    FakeTraffic(LongUnaryOperator answeredAt) {
        this.answeredAt = answeredAt;
    }

    /**
     * Sets the result code of a future put. If the code is UNKNOWN_OUTCOME, the value is still
     * stored.
     *
     * @param put the position of the put among all requests, counted from 0
     */
    FakeTraffic end(long put, ErrorCode code) {
        outcomes.put(put, code);
        return this;
    }

    /** Returns the send time of each request. */
    List<Long> sent() {
        return sent;
    }

    Map<ByteString, Stored> stored() {
        return stored;
    }

    @Override
    public void put(int connection, ByteString key, byte[] value, Completion completion) {
        ErrorCode code = outcomes.getOrDefault((long) sent.size(), ErrorCode.OK);
        if (code == ErrorCode.OK || code == ErrorCode.UNKNOWN_OUTCOME) {
            stored.put(key, new Stored(++revision, value.clone()));
        }
        Response response = Response.newBuilder()
                .setWritten(Written.newBuilder().setRevision(revision))
                .build();
        add(code, response, new byte[0], completion);
    }

    @Override
    public void get(int connection, ByteString key, boolean stale, Completion completion) {
        Stored found = stored.get(key);
        if (found == null) {
            add(ErrorCode.NOT_FOUND, Response.getDefaultInstance(), new byte[0], completion);
        } else {
            Response response = Response.newBuilder()
                    .setGot(Got.newBuilder().setModRevision(found.revision))
                    .build();
            add(ErrorCode.OK, response, found.value, completion);
        }
    }

    private void add(ErrorCode code, Response response, byte[] body, Completion completion) {
        long at = Math.max(now, answeredAt.applyAsLong(now));
        answers.add(new Answer(at, sent.size(), code, response, body, completion));
        sent.add(now);
    }

    @Override
    public int inFlight() {
        return answers.size();
    }

    @Override
    public void turn(long until) {
        Answer first = answers.peek();
        now = Math.max(now, first == null ? until : Math.min(until, first.at));
        int due = answers.size();
        for (int i = 0; i < due && !answers.isEmpty() && answers.peek().at <= now; i++) {
            Answer answer = answers.remove();
            answer.completion.done(answer.code, answer.response, answer.body);
        }
    }

    @Override
    public long now() {
        return now;
    }
}
