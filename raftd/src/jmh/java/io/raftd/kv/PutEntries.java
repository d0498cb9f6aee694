package io.raftd.kv;

import io.raftd.raft.model.Entry;

import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Benchmark state: the log entries for one invocation of a benchmark method. Each entry holds a
 * put. Encoding the entries is not part of the measured time.
 */
@State(Scope.Thread)
public class PutEntries {
    /**
     * The number of entries per invocation. A large batch makes the cost of reading the clock
     * negligible.
     */
    static final int COUNT = 1000;

    private final Entry[] entries = new Entry[COUNT];
    private KeyValueStore store;

    /**
     * Encodes the next batch. A benchmark method must get its store from {@link #store}, not from a
     * {@link FilledStore} parameter of its own. For such a parameter, JMH would create a second
     * store, which these entries were not made for.
     */
    @Setup(Level.Invocation)
    public void encode(FilledStore filled) {
        store = filled.store();
        for (int i = 0; i < COUNT; i++) {
            entries[i] = filled.put();
        }
    }

    KeyValueStore store() {
        return store;
    }

    Entry[] entries() {
        return entries;
    }
}
