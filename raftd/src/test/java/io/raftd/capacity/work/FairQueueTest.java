package io.raftd.capacity.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FairQueueTest {
    private static final int LARGE = 500_000;

    private final FairQueue<String> queue = new FairQueue<>();

    @Test
    void eachClientKeepsItsOrder() {
        queue.add("a", "a1", LARGE);
        queue.add("a", "a2", 1);
        queue.add("b", "b1", 100);
        List<String> order = new ArrayList<>();
        while (!queue.isEmpty()) {
            order.add(queue.remove());
        }
        assertThat(order).containsExactly("b1", "a1", "a2");
    }

    @Test
    void smallItemOvertakesTheLargeOnesOfManyClients() {
        for (int client = 0; client < 200; client++) {
            queue.add(client, "large", LARGE);
        }
        queue.remove();
        queue.add("bystander", "small", 100);
        assertThat(queue.peek()).isEqualTo("small");
    }

    @Test
    void itemOfAnyCostGetsItsTurnBesideEndlessSmallOnes() {
        queue.add("deleter", "huge", Long.MAX_VALUE / 2);
        long before = 0;
        do {
            queue.add("writer", "small", 1000);
            before += 1000;
        } while (queue.remove().equals("small") && before < 100 << 20);
        assertThat(before).isBetween(1L << 20, 8L << 20);
    }
}
