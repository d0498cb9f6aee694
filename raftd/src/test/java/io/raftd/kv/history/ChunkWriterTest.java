package io.raftd.kv.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.kv.tree.Cell;
import io.raftd.node.port.Worker;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.junit.jupiter.api.Test;

/** Runs the jobs that write a history one by one, while changes arrive as fast as they may. */
class ChunkWriterTest {
    private final ArrayDeque<Runnable> jobs = new ArrayDeque<>();
    private final History history = new History(HistorySpace.inHeap());
    private long revision = 1;

    @Test
    void manyChangesCanBeAddedDuringEachJob() {
        history.start(Long.MAX_VALUE, revision, revision);
        history.runOn(new Worker(jobs::add, Runnable::run), Worker.INLINE);
        long limit = addUntilCongested();
        // The first job began as soon as there was a single chunk.
        jobs.remove().run();
        addUntilCongested();
        for (int round = 0; round < 10; round++) {
            jobs.remove().run();
            assertThat(jobs).hasSize(1);
            assertThat(addUntilCongested()).isGreaterThan(limit / 3);
        }
    }

    /** Returns the number of changes that it has added. */
    private long addUntilCongested() {
        long before = revision;
        while (!history.isCongested()) {
            byte[] key = ByteBuffer.allocate(Long.BYTES).putLong(++revision).array();
            Cell cell = Cell.of(key, new byte[1000], revision, revision, 1, 0);
            history.add(key, revision, revision, 0, null, cell);
        }
        return revision - before;
    }
}
