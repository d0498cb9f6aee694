package io.raftd.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.raftd.metrics.Counters.Counter;
import org.junit.jupiter.api.Test;

/** Tests that a node's metric counters do not affect each other and never decrease. */
class CountersTest {
    private final Counters counters = new Counters();

    @Test
    void countersAreIndependent() {
        counters.add(Counter.WRITES, 2);
        counters.add(Counter.WRITTEN_BYTES, Integer.MAX_VALUE);
        counters.add(Counter.WRITTEN_BYTES, Integer.MAX_VALUE);
        assertThat(counters.get(Counter.WRITES)).isEqualTo(2);
        assertThat(counters.get(Counter.WRITTEN_BYTES)).isEqualTo(2L * Integer.MAX_VALUE);
        assertThat(counters.get(Counter.READS)).isZero();
    }

    @Test
    void rejectsNegativeAmount() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> counters.add(Counter.READS, -1))
                .withMessage("READS cannot grow by -1");
    }
}
