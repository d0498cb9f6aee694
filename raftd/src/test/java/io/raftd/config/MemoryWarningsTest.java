package io.raftd.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.node.StateBudget;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemoryWarningsTest {
    private static List<String> warnings(long stateMiB, long heapMiB, long containerMiB) {
        StateBudget state = StateBudget.of(stateMiB << 20, heapMiB << 20);
        return MemoryWarnings.of("n1", state, heapMiB << 20, containerMiB << 20).stream()
                .map(warning -> warning.getProblem() + ": " + warning.getNext())
                .toList();
    }

    @Test
    void settingsThatFitAreNotMentioned() {
        assertThat(warnings(0, 120, 256)).isEmpty();
        assertThat(warnings(183, 512, 0)).isEmpty();
    }

    @Test
    void aLoweredLimitNamesTheHeapThatCarriesIt() {
        assertThat(warnings(2048, 512, 0))
                .containsExactly("n1 lowered --max-state from 2 GiB to 183 MiB to fit its heap:"
                        + " restart n1 with RAFTD_JAVA_OPTS=-Xmx5675m");
        assertThat(warnings(2048, 5675 * 29 / 30 + 1, 0)).isEmpty();
    }

    @Test
    void aHeapNeedsSpaceInItsContainer() {
        assertThat(warnings(0, 512, 512)).singleElement().asString().contains("limit of 512 MiB");
    }
}
