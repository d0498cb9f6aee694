package io.raftd.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.acceptance.Case;
import io.raftd.kv.history.HistorySpace;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the view from which a node without files makes a backup. */
class ViewOfMemoryTest {
    @Case("S60/directory")
    @Test
    void hasAllKeysInEveryFormatWithoutTheFilesOfTheHistory() throws IOException {
        KeyValueStore store = new KeyValueStore(HistorySpace.none(), StoreHeap.UNLIMITED);
        RandomLog log = new RandomLog(2, 4);
        Set<Byte> formats = new HashSet<>();
        for (int i = 0; i < 1500; i++) {
            store.apply(log.next(store.reader().revision()));
            if (i == 60 || i % 300 == 20) {
                byte[] bytes = TestLog.snapshot(store.viewOfMemory());
                KeyValueStore read = TestLog.readStore(new ByteArrayInputStream(bytes));
                formats.add(bytes[0]);
                assertThat(digestWithoutHistory(read)).isEqualTo(digestWithoutHistory(store));
            }
        }
        assertThat(formats).contains(StateCodec.PLAIN, StateCodec.WITH_HISTORY, StateCodec.TRIMMED);
    }

    private static long digestWithoutHistory(KeyValueStore store) {
        return store.digest()
                - (store.keys().keepsHistory() ? store.keys().history().digest() : 0);
    }
}
