package io.raftd.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftd.capacity.work.WorkBudget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares sorting in bounded memory with sorting a list. */
class SortedWalkTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void anyAmountOfMemoryGivesTheSameOrder(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<SortedWalk.Entry> entries = IntStream.range(0, 200)
                .mapToObj(i -> new SortedWalk.Entry(
                        random.nextInt(20),
                        new byte[0],
                        Arrays.copyOf(new byte[] {(byte) i}, 1 + random.nextInt(900))))
                .toList();
        boolean descending = random.nextBoolean();
        int wanted = 1 + random.nextInt(300);
        List<SortedWalk.Entry> expected = entries.stream()
                .sorted(Comparator.comparingLong(
                        entry -> descending ? -entry.number() : entry.number()))
                .limit(wanted)
                .toList();
        for (long bytes : new long[] {1, 2000, 20_000, Long.MAX_VALUE}) {
            SortedWalk walk = new SortedWalk(
                    () -> Walk.iterate(199, i -> i == 0 ? null : i - 1).map(entries::get),
                    descending,
                    wanted,
                    bytes);
            List<SortedWalk.Entry> sorted = new ArrayList<>();
            while (!walk.isDone()) {
                Optional.ofNullable(walk.next(new WorkBudget(1))).ifPresent(sorted::add);
            }
            assertThat(sorted).isEqualTo(expected);
        }
    }
}
