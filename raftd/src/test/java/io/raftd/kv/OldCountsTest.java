package io.raftd.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.capacity.work.WorkBudget;
import io.raftd.kv.mvcc.KeyCount;
import io.raftd.kv.mvcc.KeyView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what it costs to count keys at an old revision. */
class OldCountsTest extends HistoryModel {
    private static final int KEYS = 400;

    private void fill() {
        for (int i = 0; i < KEYS; i++) {
            put("k" + (1000 + i), 200);
        }
    }

    private KeyView viewBeforeADeletion(boolean createdAgain) {
        start(true);
        fill();
        long before = revision;
        delete("k");
        if (createdAgain) {
            fill();
        }
        node.finishJobs();
        return node.store.reader().keys(before);
    }

    @Test
    void deletedKeysAreCountedWithoutTheFiles() {
        KeyCount count = viewBeforeADeletion(false).count(FiledStore.ALL);
        WorkBudget budget = new WorkBudget(Long.MAX_VALUE);
        while (count.advance(budget)) {
            assertThat(budget.isWaiting()).isFalse();
        }
        assertThat(count.value()).isEqualTo(KEYS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void laterPagesCountOnlyTheKeysInBetween(boolean createdAgain) {
        KeyView first = viewBeforeADeletion(createdAgain);
        assertThat(node.count(first, FiledStore.ALL)).isEqualTo(KEYS);
        for (int listed = 10; listed <= KEYS; listed += 10) {
            try (KeyView view = node.store.reader().keys(first.revision())) {
                KeyCount rest =
                        view.count(FiledStore.ALL.after(TestLog.bytes("k" + (999 + listed))));
                for (int steps = 0; rest.advance(new WorkBudget(Long.MAX_VALUE)); steps++) {
                    assertThat(steps).isLessThan(20);
                    node.finishJobs();
                }
                assertThat(rest.value()).isEqualTo(KEYS - listed);
            }
        }
    }
}
