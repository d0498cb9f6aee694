package io.raftctl.storage.files;

import io.raftd.kv.command.RestoreStep;
import io.raftd.kv.command.RestoreStep.Pair;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Groups the keys of a restore or an import into batches that a cluster accepts. */
public final class RestoreBatches {
    private final Consumer<List<Pair>> consumer;
    private List<Pair> pairs = new ArrayList<>();
    private long bytes;

    public RestoreBatches(Consumer<List<Pair>> consumer) {
        this.consumer = consumer;
    }

    public void add(Pair pair) {
        if (bytes + pair.bytes() > RestoreStep.BATCH_BYTES) {
            flush();
        }
        pairs.add(pair);
        bytes += pair.bytes();
    }

    /** Passes on the last batch. */
    public void flush() {
        if (!pairs.isEmpty()) {
            consumer.accept(pairs);
            pairs = new ArrayList<>();
            bytes = 0;
        }
    }
}
