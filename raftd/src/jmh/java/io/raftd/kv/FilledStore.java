package io.raftd.kv;

import io.raftd.kv.command.Command;
import io.raftd.kv.command.CommandCodec;
import io.raftd.kv.command.Proposal;
import io.raftd.kv.command.SessionStamp;
import io.raftd.raft.EntryChain;
import io.raftd.raft.ThreeVoters;
import io.raftd.raft.model.Entry;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import java.util.UUID;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Benchmark state: a prefilled key-value store and a generator of puts for that store.
 *
 * <p>Each key has 16 bytes, and each value has 256 bytes. The puts cycle through the keys in a
 * fixed random order. They come from 64 client sessions, which take turns. The timestamp in the log
 * entries advances by 1 ms per 1,000 puts.
 */
@State(Scope.Thread)
public class FilledStore {
    private static final int SESSIONS = 64;
    private static final int PUTS_PER_MS = 1000;
    private static final int VALUE_BYTES = 256;

    private final KeyValueStore store = new KeyValueStore();
    private final EntryChain chain = new EntryChain();
    private final byte[] value = new byte[VALUE_BYTES];

    /** The number of keys in the store. */
    @Param({"1000", "100000", "1000000"})
    private int keys;

    /** The keys in access order. */
    private byte[][] order;

    private int next;
    private long puts;

    @Setup
    public void fill() {
        order = new byte[keys][];
        SplittableRandom random = new SplittableRandom(1);
        int[] shuffled = new int[keys];
        for (int i = 0; i < keys; i++) {
            int j = random.nextInt(i + 1);
            shuffled[i] = shuffled[j];
            shuffled[j] = i;
        }
        for (int i = 0; i < keys; i++) {
            order[i] = "key-%012d".formatted(shuffled[i]).getBytes(StandardCharsets.US_ASCII);
        }
        store.apply(ThreeVoters.GENESIS);
        for (int i = 0; i < keys; i++) {
            store.apply(put());
        }
    }

    KeyValueStore store() {
        return store;
    }

    byte[] nextKey() {
        byte[] key = order[next];
        next = next + 1 == keys ? 0 : next + 1;
        return key;
    }

    /**
     * Returns a log entry that overwrites the next key. The caller must apply the entry to the
     * store.
     */
    Entry put() {
        long sequence = puts / SESSIONS + 1;
        SessionStamp stamp = new SessionStamp(new UUID(7, puts % SESSIONS), sequence, sequence, 0);
        Command command = new Command.Put(nextKey(), value);
        puts++;
        return chain.add(CommandCodec.encode(new Proposal(stamp, command)), puts / PUTS_PER_MS);
    }

    /** Checks that every put took effect and that the number of keys is unchanged. */
    @TearDown(Level.Iteration)
    public void check() {
        if (store.keys().revision() != puts || store.keys().table().size() != keys) {
            throw new IllegalStateException(puts + " puts made revision "
                    + store.keys().revision() + " of " + store.keys().table().size() + " keys");
        }
    }
}
