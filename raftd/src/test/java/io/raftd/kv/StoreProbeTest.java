package io.raftd.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.kv.mvcc.KeySpace;
import io.raftd.kv.mvcc.KeyTable;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

class StoreProbeTest {
    @Test
    void countsChangedKeysButNotThePositionsThatARestoreSkips() {
        KeyValueStore store = new KeyValueStore();
        KeySpace keys = store.keys();
        keys.startHistory(1);
        keys.put(new byte[] {1}, new byte[0], 0);

        LongSupplier changes = StoreProbe.countChanges(store);
        keys.put(new byte[] {2}, new byte[0], 0);
        keys.delete(new byte[] {1});
        assertThat(changes.getAsLong()).isEqualTo(2);
        keys.replace(new KeyTable());
        assertThat(changes.getAsLong()).isEqualTo(2);
        keys.put(new byte[] {3}, new byte[0], 0);
        assertThat(changes.getAsLong()).isEqualTo(3);
    }
}
