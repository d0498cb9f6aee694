package io.raftd.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests {@link KeyRange} against a brute-force search. The search tries all short keys that can be
 * built from a few edge-case byte values.
 */
class KeyRangeTest {
    private static final byte[] BYTES = {0, 1, 2, 0x7f, (byte) 0x80, (byte) 0xfe, (byte) 0xff};

    private static List<byte[]> keys(int maxLength) {
        List<byte[]> all = new ArrayList<>(List.of(new byte[0]));
        for (int i = 0; all.get(i).length < maxLength; i++) {
            for (byte last : BYTES) {
                byte[] longer = Arrays.copyOf(all.get(i), all.get(i).length + 1);
                longer[longer.length - 1] = last;
                all.add(longer);
            }
        }
        return all;
    }

    private static boolean startsWith(byte[] key, byte[] prefix) {
        return key.length >= prefix.length
                && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }

    @Test
    void prefixRangeHoldsExactlyTheKeysWithThePrefix() {
        List<byte[]> keys = keys(3);
        for (byte[] prefix : keys) {
            KeyRange range = KeyRange.prefix(prefix);
            assertThat(keys).allMatch(key -> range.contains(key) == startsWith(key, prefix));
            assertThat(range.commonPrefix()).isEqualTo(prefix);
        }
    }

    @Test
    void everyKeyOfARangeHasItsCommonPrefix() {
        List<byte[]> keys = keys(3);
        for (byte[] from : keys(2)) {
            for (byte[] end : keys(2)) {
                KeyRange range = new KeyRange(from, end);
                assertThat(keys)
                        .allMatch(key ->
                                !range.contains(key) || startsWith(key, range.commonPrefix()));
                assertThat(keys)
                        .allMatch(key -> range.after(from).contains(key)
                                        == (range.contains(key) && !Arrays.equals(key, from))
                                || from.length == 0);
            }
        }
    }

    @Test
    void lockNamesDoNotShareAQueue() {
        List<String> names = List.of("a", "a/b", "a%2Fb", "a%252Fb", "%");
        for (String name : names) {
            String key = LockKeys.key(name, 0xabc);
            assertThat(LockKeys.name(key)).isEqualTo(name);
            assertThat(names)
                    .filteredOn(other -> key.startsWith(LockKeys.queue(other)))
                    .containsExactly(name);
        }
    }
}
