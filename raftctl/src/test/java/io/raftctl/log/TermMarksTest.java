package io.raftctl.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.log.RecentEntries.Line;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests what the search for a log's terms finds, and how many reads it takes. */
class TermMarksTest {
    private final TermMarks marks = new TermMarks();
    private int reads;

    private static Line line(long index, LongUnaryOperator terms) {
        return new Line(index, terms.applyAsLong(index), "command", 60, 0, "", 0, null, null);
    }

    /** Polls a log often enough to finish the search. */
    private List<Long> settle(long first, long commit, long last, LongUnaryOperator terms) {
        List<Line> found = List.of();
        for (int poll = 0; poll < 50; poll++) {
            int before = reads;
            found = marks.update(List.of(line(last, terms)), first, commit, index -> {
                assertThat(index).isBetween(first, last);
                reads++;
                return Optional.of(line(index, terms));
            });
            assertThat(reads - before).isLessThanOrEqualTo(TermMarks.READS_PER_POLL);
        }
        return found.stream().map(Line::index).toList();
    }

    @Test
    void findsTermsOnceAndKeepsThemThroughGrowthAndCompaction() {
        LongUnaryOperator terms = i -> i < 700_000 ? 1 : i == 700_000 ? 2 : 5;
        List<Long> found = settle(1, 9, 1_000_000, terms);
        assertThat(found).containsExactly(1L, 699_999L, 700_000L, 700_001L);
        assertThat(reads).isLessThan(30);
        reads = 0;
        assertThat(settle(1_500_000, 9, 2_000_000, terms)).isEqualTo(found);
        assertThat(reads).isZero();
    }

    @Test
    void forgetsEntriesThatANewLeaderHasReplaced() {
        settle(1, 500, 900, i -> 1);
        assertThat(settle(1, 2000, 2000, i -> i <= 500 ? 1 : 2)).containsExactly(1L, 500L, 501L);
    }

    @Test
    void keepsOnlyTheNewestOfManyTermsAndThenRests() {
        assertThat(settle(1, 99_999, 99_999, i -> i / 100))
                .hasSizeLessThan(TermMarks.MAX_MARKS)
                .endsWith(99_899L, 99_900L);
        reads = 0;
        settle(1, 99_999, 99_999, i -> i / 100);
        assertThat(reads).isZero();
    }

    @Test
    void pausesAfterAFailedRead() {
        for (int poll = 0; poll < 10; poll++) {
            marks.update(List.of(line(900, i -> 1)), 1, 900, index -> {
                reads++;
                return Optional.empty();
            });
        }
        assertThat(reads).isOne();
    }
}
