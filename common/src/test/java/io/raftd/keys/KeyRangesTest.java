package io.raftd.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares random sets with the lists of their keys, in a world of short keys. */
class KeyRangesTest {
    private static final byte[] BYTES = {0, 1, 2, (byte) 0xff};
    private final Random random = new Random(1);

    private byte[] key() {
        byte[] key = new byte[1 + random.nextInt(2)];
        for (int i = 0; i < key.length; i++) {
            key[i] = BYTES[random.nextInt(BYTES.length)];
        }
        return key;
    }

    private KeyRange range() {
        KeyRange range = switch (random.nextInt(5)) {
            case 0 -> KeyRange.of(key());
            case 1 -> KeyRange.prefix(key());
            default -> new KeyRange(key(), key());
        };
        return range.contains(range.key()) ? range : range();
    }

    /** Has a key in every gap between the keys that {@link #key} makes. */
    private static NavigableSet<byte[]> world() {
        TreeSet<byte[]> keys = new TreeSet<>(Arrays::compareUnsigned);
        byte[] bytes = {0, 1, 2, 3, (byte) 0xff};
        for (byte a : bytes) {
            keys.add(new byte[] {a});
            for (byte b : bytes) {
                keys.add(new byte[] {a, b});
                keys.add(new byte[] {a, b, 0});
            }
        }
        return keys;
    }

    @Test
    void coversJustTheKeysOfItsRanges() {
        for (int round = 0; round < 3000; round++) {
            List<KeyRange> ranges =
                    Stream.generate(this::range).limit(random.nextInt(5)).toList();
            KeyRanges set = KeyRanges.of(ranges);
            KeyRange asked = range();
            NavigableSet<byte[]> keys = world();
            keys.removeIf(key -> !asked.contains(key));
            boolean expected = keys.stream()
                    .allMatch(key -> ranges.stream().anyMatch(range -> range.contains(key)));
            assertThat(List.of(
                            set.covers(asked),
                            set.containsAll(keys::ceiling),
                            keys.stream().allMatch(set::contains)))
                    .as("round %d", round)
                    .containsOnly(expected);
        }
    }

    @Test
    void reversedRangeMustLieInsideToo() {
        KeyRanges set = KeyRanges.of(List.of(KeyRange.prefix(new byte[] {2})));
        assertThat(set.covers(new KeyRange(new byte[] {2, 2}, new byte[] {2, 1})))
                .isTrue();
        assertThat(set.covers(new KeyRange(new byte[] {2, 2}, new byte[] {1}))).isFalse();
    }
}
