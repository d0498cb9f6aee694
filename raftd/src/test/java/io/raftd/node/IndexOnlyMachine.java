package io.raftd.node;

import io.raftd.node.port.StateMachine;
import io.raftd.raft.model.Entry;

import java.io.InputStream;

/** A state machine for tests. Its only state is the index of the last applied entry. */
final class IndexOnlyMachine implements StateMachine {
    private long index;

    /** The result of every command and query. */
    private record Applied(long index) implements Result, Answer {}

    @Override
    public Result apply(Entry entry) {
        index = entry.index();
        return new Applied(index);
    }

    @Override
    public Answer query(Query query) {
        return new Applied(index);
    }

    @Override
    public long heapBytes() {
        return 0;
    }

    @Override
    public long growth(byte[] command) {
        return 0;
    }

    @Override
    public long digest() {
        return index;
    }

    @Override
    public View view() {
        return out -> {};
    }

    @Override
    public StateMachine read(InputStream in) {
        return new IndexOnlyMachine();
    }
}
