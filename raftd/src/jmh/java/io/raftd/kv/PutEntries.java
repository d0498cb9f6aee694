package io.raftd.kv;

import io.raftd.raft.Entry;

import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Benchmark state: the put entries for one invocation, encoded outside the measured time. */
@State(Scope.Thread)
public class PutEntries {
    /** The entries per invocation. A large batch makes the cost of reading the clock negligible. */
    static final int COUNT = 1000;

    private final Entry[] entries = new Entry[COUNT];
    private KeyValueStore store;

    /**
     * Encodes the next batch. Benchmarks must get the store from {@link #store}, because JMH would
     * inject a different {@link FilledStore} instance into the benchmark method.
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
