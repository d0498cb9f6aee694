package io.raftctl.upgrade;

import com.google.protobuf.ByteString;

import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.Login;
import io.raftd.client.Outcome;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.CompareAndSet;
import io.raftd.tls.TlsCredentials;
import io.raftd.tls.TlsFiles;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * A test program that keeps a cluster busy during an upgrade. The program stops when it receives a
 * line on stdin. It prints {@code put KEY VALUE}, {@code cas KEY OLD NEW} or {@code sum KEY SUM}
 * for each acknowledged write. Every value is unique.
 *
 * <p>Several instances can run at once. Each instance has private keys that no other instance
 * writes. If a read of a private key misses the latest write, the program prints a message and
 * exits with code 1. The same happens if an operation fails despite retries.
 */
public final class ClientLoad {
    /** The placeholder value for a missing key. */
    static final String ABSENT = "-";

    /** All instances of this program write the keys SHARED and COUNT. */
    static final String SHARED = "shared";

    static final String COUNT = "count";

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int KEYS = 200;

    private final ClusterClient client;
    private final String name;
    private final Map<String, String> written = new HashMap<>();
    private long values;

    private ClientLoad(ClusterClient client, String name) {
        this.client = client;
        this.name = name;
    }

    /** Takes two arguments: a unique name for this instance, and the comma-separated endpoints. */
    public static void main(String[] args) throws IOException {
        ClientOptions options = new ClientOptions(Endpoint.parseList(args[1]), TIMEOUT, TIMEOUT);
        if (args.length == 3) {
            options = options.withTls(TlsCredentials.load(TlsFiles.in(Path.of(args[2]))));
        } else if (args.length == 5) {
            options = options.withTls(
                            TlsCredentials.load(new TlsFiles(Path.of(args[2]), null, null)))
                    .withLogin(new Login(args[3], args[4]));
        }
        try (ClusterClient client = new ClusterClient(options)) {
            ClientLoad load = new ClientLoad(client, args[0]);
            while (System.in.available() == 0) {
                load.put(name(args[0], load.values % KEYS));
                load.get(name(args[0], load.values * 7 % KEYS));
                load.compareAndSetOwn();
                load.compareAndSetShared();
                load.count();
            }
        } catch (IllegalStateException e) {
            System.err.println(e.getMessage());
            // This program runs in its own process and reports failure through its exit code.
            System.exit(1);
        }
    }

    private static String name(String client, long key) {
        return client + "/" + key;
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private String next() {
        return name + "-" + ++values;
    }

    private void put(String key) {
        String value = next();
        expect(client.put(bytes(key), bytes(value)), "put " + key);
        wrote(key, value, "put " + key + " " + value);
    }

    private void wrote(String key, String value, String line) {
        written.put(key, value);
        System.out.println(line);
    }

    private void get(String key) {
        String found = read(key);
        String last = written.getOrDefault(key, ABSENT);
        if (!found.equals(last)) {
            throw new IllegalStateException(
                    "get " + key + ": found " + found + ", but wrote " + last);
        }
    }

    private String read(String key) {
        Outcome outcome = client.get(bytes(key), false);
        if (outcome.code() == ErrorCode.NOT_FOUND) {
            return ABSENT;
        }
        expect(outcome, "get " + key);
        return outcome.body().toStringUtf8();
    }

    /** Updates a key that only this instance writes, so the comparison must succeed. */
    private void compareAndSetOwn() {
        String key = name + "/own";
        String old = written.getOrDefault(key, ABSENT);
        String value = next();
        expect(compareAndSet(key, old, value), "cas " + key + " from " + old);
        wrote(key, value, "cas " + key + " " + old + " " + value);
    }

    /** Updates the shared key. The comparison may fail if another instance writes first. */
    private void compareAndSetShared() {
        String old = read(SHARED);
        String value = next();
        Outcome outcome = compareAndSet(SHARED, old, value);
        if (outcome.code() != ErrorCode.COMPARE_FAILED) {
            expect(outcome, "cas " + SHARED + " from " + old);
            System.out.println("cas " + SHARED + " " + old + " " + value);
        }
    }

    private Outcome compareAndSet(String key, String old, String value) {
        CompareAndSet.Builder expected = CompareAndSet.newBuilder().setKey(bytes(key));
        if (old.equals(ABSENT)) {
            expected.setAbsent(true);
        } else {
            expected.setValue(bytes(old));
        }
        return client.compareAndSet(expected.build(), bytes(value));
    }

    private void count() {
        Outcome outcome = client.increment(bytes(COUNT), 1);
        expect(outcome, "increment " + COUNT);
        System.out.println(
                "sum " + COUNT + " " + outcome.response().getWritten().getValue());
    }

    private static void expect(Outcome outcome, String what) {
        if (!outcome.ok()) {
            throw new IllegalStateException(what + ": " + outcome);
        }
    }
}
