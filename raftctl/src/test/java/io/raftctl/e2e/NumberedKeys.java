package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftd.client.LoadClient;
import io.raftd.client.LoadClient.Aim;
import io.raftd.protocol.ErrorCode;
import java.time.Duration;
import java.util.SplittableRandom;

/**
 * Writes test data to a real cluster and verifies it later, with many requests in flight. Keys are
 * numbered consecutively from 0, and each value is derived from its key's number.
 */
public final class NumberedKeys {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int AT_A_TIME = 64;
    private static final int CONNECTIONS = 2;

    private final ProcessCluster cluster;
    private final String prefix;
    private final int bytes;
    private int written;

    /** Uses keys that start with {@code prefix} and values that are {@code bytes} long. */
    public NumberedKeys(ProcessCluster cluster, String prefix, int bytes) {
        this.cluster = cluster;
        this.prefix = prefix;
        this.bytes = bytes;
    }

    /** Sends one request for the key with the given number. */
    private interface Request {
        void send(LoadClient client, int connection, int number, LoadClient.Completion completion);
    }

    /** Writes the next {@code count} keys and waits until all are acknowledged. */
    public void write(int count) {
        each(
                written,
                written + count,
                (client, connection, number, done) ->
                        client.put(connection, key(number), value(number), done));
        written += count;
    }

    /** Reads every key written so far and asserts its value. */
    public void check() {
        each(
                0,
                written,
                (client, connection, number, done) ->
                        client.get(connection, key(number), false, (code, answer, body) -> {
                            done.done(code, answer, body);
                            assertThat(body)
                                    .as("value of %s%d", prefix, number)
                                    .isEqualTo(value(number));
                        }));
    }

    private ByteString key(int number) {
        return ByteString.copyFromUtf8(prefix + number);
    }

    private byte[] value(int number) {
        byte[] value = new byte[bytes];
        new SplittableRandom(number).nextBytes(value);
        return value;
    }

    private void each(int from, int to, Request request) {
        int atATime = Math.max(CONNECTIONS, Math.min(AT_A_TIME, (1 << 20) / bytes));
        try (LoadClient client = new LoadClient(cluster.reach(TIMEOUT), CONNECTIONS, Aim.LEADER)) {
            int[] next = {from};
            for (int i = 0; i < atATime; i++) {
                next(client, i % CONNECTIONS, next, to, request);
            }
            while (client.inFlight() > 0) {
                client.turn(System.nanoTime() + TIMEOUT.toNanos());
            }
        }
    }

    private void next(LoadClient client, int connection, int[] next, int to, Request request) {
        if (next[0] < to) {
            int number = next[0]++;
            request.send(client, connection, number, (code, answer, body) -> {
                assertThat(code).as("%s%d", prefix, number).isEqualTo(ErrorCode.OK);
                next(client, connection, next, to, request);
            });
        }
    }
}
