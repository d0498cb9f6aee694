package io.raftctl.lab.bench;

import com.google.protobuf.ByteString;

import java.util.SplittableRandom;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;

/**
 * Chooses the key for each benchmark request. Keys are numbered from 0, and the same seed gives the
 * same choices. The Zipf distribution is sampled in constant time, following Gray et al., "Quickly
 * Generating Billion-Record Synthetic Databases".
 */
final class KeyPicker {
    /** The Zipf exponent of the YCSB benchmark. */
    private static final double SKEW = 0.99;

    private static final byte[] PREFIX = {'b', 'e', 'n', 'c', 'h', '/'};
    private static final int KEY_BYTES = 20;
    private static final Pattern KEY = Pattern.compile("bench/[0-9]{14}");

    private final SplittableRandom random;
    private final IntSupplier next;

    KeyPicker(KeyDistribution distribution, int keys, long seed) {
        random = new SplittableRandom(seed);
        next = switch (distribution) {
            case UNIFORM -> () -> random.nextInt(keys);
            case ZIPF -> zipf(random, keys);
            case SEQUENTIAL -> sequence(keys);
        };
    }

    /** Returns the number of the next key. */
    int next() {
        return next.getAsInt();
    }

    /** Returns true with the given probability. */
    boolean withProbability(int percent) {
        return percent > 0 && (percent >= 100 || random.nextInt(100) < percent);
    }

    /**
     * Returns the key with this number. The key has {@value #KEY_BYTES} bytes and starts with
     * {@code bench/}.
     */
    static ByteString key(int number) {
        byte[] key = new byte[KEY_BYTES];
        System.arraycopy(PREFIX, 0, key, 0, PREFIX.length);
        int rest = number;
        for (int i = KEY_BYTES - 1; i >= PREFIX.length; i--) {
            key[i] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        return ByteString.copyFrom(key);
    }

    /** Returns the number of a key, or -1 if the key does not have the form of {@link #key}. */
    static long number(ByteString key) {
        String text = key.toStringUtf8();
        return KEY.matcher(text).matches() ? Long.parseLong(text.substring(PREFIX.length)) : -1;
    }

    private static IntSupplier sequence(int keys) {
        int[] next = {0};
        return () -> {
            int number = next[0];
            next[0] = number + 1 == keys ? 0 : number + 1;
            return number;
        };
    }

    private static IntSupplier zipf(SplittableRandom random, int keys) {
        double zeta = 0;
        for (int i = 1; i <= keys; i++) {
            zeta += Math.pow(i, -SKEW);
        }
        double all = zeta;
        double second = 1 + Math.pow(0.5, SKEW);
        double eta = (1 - Math.pow(2.0 / keys, 1 - SKEW)) / (1 - second / all);
        return () -> {
            double drawn = random.nextDouble();
            double scaled = drawn * all;
            if (scaled < 1 || keys == 1) {
                return 0;
            }
            if (scaled < second) {
                return 1;
            }
            double tail = Math.pow(eta * drawn - eta + 1, 1 / (1 - SKEW));
            return Math.min(keys - 1, (int) (keys * tail));
        };
    }
}
