package io.raftctl.backup.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftctl.storage.keys.KeyCursor;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.KeySpan;
import io.raftd.protocol.wire.KeyValue;
import io.raftd.protocol.wire.TxnResult;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads keys of many shapes from a store that counts the keys of each range, as etcd does. */
class NarrowPagesTest {
    private static final int KEYS = 20_000;
    private static final int PAGE = 20;

    private final NavigableSet<byte[]> keys = new TreeSet<>(Arrays::compareUnsigned);
    private final Random random = new Random(1);
    private long visits;
    private int requests;

    @ParameterizedTest
    @ValueSource(
            strings = {"app/%d", "app/%012d/name", "/pods/%2$d/web-%3$x", "%3$x", "%2$d%1$200d"})
    void workGrowsWithTheKeysNotWithTheirSquare(String format) {
        for (int i = 0; i < KEYS; i++) {
            keys.add(String.format(Locale.ROOT, format, i, i % 37, random.nextLong())
                    .getBytes(StandardCharsets.UTF_8));
        }
        checkRead(KeyRange.prefix(new byte[0]), PAGE);
        // Whole ranges would cost 500 visits for each key.
        assertThat(visits / KEYS).isLessThan(40);
        assertThat(requests).isLessThan(3 * KEYS / PAGE);
    }

    @Test
    void readsEachKeyOfTheRangeOnceWhateverItsBytes() {
        for (int round = 0; round < 500; round++) {
            keys.clear();
            for (int i = random.nextInt(100); i > 0; i--) {
                keys.add(extremeKey(1 + random.nextInt(5)));
            }
            checkRead(KeyRange.prefix(extremeKey(random.nextInt(2))), 1 + random.nextInt(4));
        }
    }

    private byte[] extremeKey(int length) {
        byte[] key = new byte[length];
        for (int i = 0; i < length; i++) {
            key[i] = (byte) (128 * random.nextInt(2) + random.nextInt(3) - 1);
        }
        return key;
    }

    private void checkRead(KeyRange range, int limit) {
        var cursor = KeyCursor.over(range, new NarrowPages(span -> page(span, limit))::read);
        List<ByteString> read = new ArrayList<>();
        while (cursor.peek() != null) {
            read.add(cursor.advance().getKey());
        }
        assertThat(read)
                .isEqualTo(keys.stream()
                        .filter(range::contains)
                        .map(ByteString::copyFrom)
                        .toList());
    }

    private TxnResult.OpResult page(KeySpan span, int limit) {
        KeyRange range = Txns.range(span);
        List<byte[]> found = keys.tailSet(range.key(), true).stream()
                .takeWhile(range::contains)
                .toList();
        visits += found.size();
        requests++;
        var page = TxnResult.OpResult.newBuilder().setMore(found.size() > limit);
        found.stream()
                .limit(limit)
                .forEach(key ->
                        page.addItems(KeyValue.newBuilder().setKey(ByteString.copyFrom(key))));
        return page.build();
    }
}
