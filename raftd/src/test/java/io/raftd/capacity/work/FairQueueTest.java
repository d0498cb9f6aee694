package io.raftd.capacity.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FairQueueTest {
    private static final int LARGE = 500_000;

    private final FairQueue<String> queue = new FairQueue<>();

    @Test
    void eachClientKeepsItsOrder() {
        queue.add("a", "a1", LARGE, 0);
        queue.add("a", "a2", 1, 0);
        queue.add("b", "b1", 100, 0);
        List<String> order = new ArrayList<>();
        while (!queue.isEmpty()) {
            order.add(queue.remove());
        }
        assertThat(order).containsExactly("b1", "a1", "a2");
    }

    @Test
    void smallItemOvertakesTheLargeOnesOfManyClients() {
        for (int client = 0; client < 200; client++) {
            queue.add(client, "large", LARGE, 0);
        }
        queue.remove();
        queue.add("bystander", "small", 100, 0);
        assertThat(queue.peek()).isEqualTo("small");
    }

    /** All of the burst are due at about the same time, which must not hold up a newcomer. */
    @Test
    void smallItemOvertakesTheRestOfABurst() {
        for (int client = 0; client < 200; client++) {
            queue.add(client, "large", LARGE, 0);
        }
        for (int served = 0; served < 199; served++) {
            queue.remove();
            queue.add("bystander", "small", 100, 0);
            assertThat(queue.remove()).isEqualTo("small");
        }
    }

    /** The clients with few items in flight always overtake, and so would spend all credit. */
    @ParameterizedTest
    @ValueSource(ints = {10_000, 100_000, 1_000_000})
    void largerItemGetsItsShareBesideUploadersOfUnequalDepth(int cost) {
        for (int client = 0; client < 12; client++) {
            for (int i = client < 4 ? 2000 : 100; i > 0; i--) {
                queue.add("c" + client, "c" + client, 3000, 0);
            }
        }
        long passed = 0;
        for (int served = 0; ; served++) {
            if (served == 5000) {
                queue.add("bystander", "larger", cost, 0);
            }
            String client = queue.remove();
            if (client.equals("larger")) {
                break;
            }
            queue.add(client, client, 3000, 0);
            passed += served < 5000 ? 0 : 3000;
        }
        assertThat(passed).isLessThanOrEqualTo(3L * cost + 10_000);
    }

    @Test
    void timeWaitedInAnotherQueueCountsTowardsAnItemsAge() {
        queue.add("local", "new", 3 << 20, 10);
        queue.add("forwarded", "old", 3 << 20, 5);
        assertThat(queue.peek()).isEqualTo("old");
    }

    @Test
    void itemThatIsPutBackGoesBeforeItsClientsLaterOnes() {
        queue.add("a", "later", 100, 5);
        queue.putBack("a", "refused", LARGE, 1);
        assertThat(List.of(queue.remove(), queue.remove())).containsExactly("refused", "later");
        assertThat(queue.isEmpty()).isTrue();
    }

    @Test
    void removedItemNoLongerHoldsUpItsClient() {
        queue.add("uploader", "upload", LARGE, 0);
        queue.add("a", "unwanted", LARGE, 0);
        queue.add("a", "small", 100, 0);
        queue.add("b", "unwanted", 100, 0);
        assertThat(queue.removeIf("unwanted"::equals)).hasSize(2);
        assertThat(List.of(queue.remove(), queue.remove())).containsExactly("small", "upload");
        assertThat(queue.isEmpty()).isTrue();
    }

    /** Clients of all sizes keep the queue full, each by replacing its items as they leave. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void noItemWaitsForMoreThanTwiceItsBacklogAndTheSavedCredit(long seed) {
        record Item(int client, long cost, long latestTurn) {}
        Random random = new Random(seed);
        FairQueue<Item> items = new FairQueue<>();
        int[] largestBits = random.ints(1 + random.nextInt(300), 6, 24).toArray();
        Queue<Integer> senders = new ArrayDeque<>();
        random.ints(500, 0, largestBits.length).forEach(senders::add);
        long served = 0;
        long backlog = 0;
        for (int step = 0; step < 20_000; step++) {
            while (!senders.isEmpty()) {
                int client = senders.remove();
                long cost = 1L + random.nextInt(1 << largestBits[client]);
                items.add(
                        client, new Item(client, cost, served + 2 * backlog + (2 << 20)), cost, 0);
                backlog += cost;
            }
            Item item = items.remove();
            assertThat(served).isLessThanOrEqualTo(item.latestTurn);
            served += item.cost;
            backlog -= item.cost;
            senders.add(item.client);
        }
    }

    @Test
    void itemOfAnyCostGetsItsTurnBesideEndlessSmallOnes() {
        queue.add("deleter", "huge", Long.MAX_VALUE / 2, 0);
        long before = 0;
        do {
            queue.add("writer", "small", 1000, 0);
            before += 1000;
        } while (queue.remove().equals("small") && before < 100 << 20);
        assertThat(before).isBetween(1L << 20, 8L << 20);
    }
}
