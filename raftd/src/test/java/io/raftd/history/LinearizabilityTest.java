package io.raftd.history;

import static io.raftd.history.Call.compareAndSet;
import static io.raftd.history.Call.delete;
import static io.raftd.history.Call.get;
import static io.raftd.history.Call.increment;
import static io.raftd.history.Call.put;
import static io.raftd.history.Call.scan;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftd.fixture.Sample;
import io.raftd.history.CallResult.Failed;
import io.raftd.history.CallResult.Found;
import io.raftd.history.CallResult.Page;
import io.raftd.history.CallResult.Pair;
import io.raftd.history.CallResult.Sum;
import io.raftd.history.CallResult.Written;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the linearizability checker on fixed examples, and against a brute-force checker on small
 * random histories.
 */
class LinearizabilityTest {
    private static final CallResult NEW = new Written(false);
    private static final CallResult OVERWROTE = new Written(true);

    private final List<Operation> history = new ArrayList<>();

    private LinearizabilityTest completed(
            Call call, CallResult outcome, long invoked, long returned) {
        history.add(new Operation(history.size(), call, outcome, invoked, returned));
        return this;
    }

    private LinearizabilityTest unknown(Call call, long invoked) {
        history.add(Operation.unknown(history.size(), call, invoked));
        return this;
    }

    private static CallResult found(@Nullable String value) {
        return new Found(value);
    }

    private static CallResult page(String... values) {
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < values.length; i += 2) {
            pairs.add(new Pair(values[i], values[i + 1]));
        }
        return new Page(pairs, false);
    }

    private void holds() {
        assertThat(Linearizability.flaw(history)).isNull();
    }

    private void fails() {
        assertThat(Linearizability.flaw(history)).isNotNull();
    }

    @Test
    void aReadSeesTheLastWrite() {
        completed(put("k", "a"), NEW, 1, 2)
                .completed(get("k"), found("a"), 3, 4)
                .holds();
    }

    @Test
    void rejectsStaleRead() {
        completed(put("k", "a"), NEW, 1, 2)
                .completed(get("k"), found(null), 3, 4)
                .fails();
    }

    @Test
    void readMaySeeConcurrentWrite() {
        completed(put("k", "a"), NEW, 1, 9)
                .completed(get("k"), found("a"), 3, 4)
                .holds();
    }

    @Test
    void readMayMissConcurrentWrite() {
        completed(put("k", "a"), NEW, 1, 9)
                .completed(get("k"), found(null), 3, 4)
                .holds();
    }

    @Test
    void operationsThatTouchInTimeAreConcurrent() {
        completed(put("k", "a"), NEW, 1, 3)
                .completed(get("k"), found(null), 3, 4)
                .holds();
    }

    @Test
    void rejectsNonMonotonicReads() {
        completed(put("k", "a"), NEW, 1, 9)
                .completed(get("k"), found("a"), 2, 3)
                .completed(get("k"), found(null), 4, 5)
                .fails();
    }

    @Test
    void rejectsReadOfUnwrittenValue() {
        completed(put("k", "a"), NEW, 1, 2)
                .completed(get("k"), found("b"), 3, 4)
                .fails();
    }

    @Test
    void rejectsLostUpdate() {
        completed(put("k", "1"), NEW, 1, 2)
                .completed(increment("k", 1), new Sum(2, true), 3, 6)
                .completed(increment("k", 1), new Sum(2, true), 4, 7)
                .fails();
    }

    @Test
    void onlyOneCompetingCompareAndSetSucceeds() {
        completed(put("k", "a"), NEW, 1, 2)
                .completed(compareAndSet("k", "a", "b"), OVERWROTE, 3, 6)
                .completed(compareAndSet("k", "a", "c"), OVERWROTE, 4, 7)
                .fails();
    }

    @Test
    void aFailedCompareAndSetWritesNothing() {
        completed(put("k", "a"), NEW, 1, 2)
                .completed(compareAndSet("k", "x", "b"), new Failed(), 3, 4)
                .completed(get("k"), found("b"), 5, 6)
                .fails();
    }

    @Test
    void rejectsSpuriousCompareAndSetFailure() {
        completed(put("k", "a"), NEW, 1, 2)
                .completed(compareAndSet("k", "a", "b"), new Failed(), 3, 4)
                .fails();
    }

    @Test
    void unansweredWriteMayTakeEffectLate() {
        unknown(put("k", "a"), 1)
                .completed(get("k"), found(null), 5, 6)
                .completed(get("k"), found("a"), 7, 8)
                .holds();
    }

    @Test
    void unansweredWriteTakesEffectAtMostOnce() {
        unknown(put("k", "a"), 1)
                .completed(get("k"), found("a"), 2, 3)
                .completed(put("k", "b"), OVERWROTE, 4, 5)
                .completed(get("k"), found("a"), 6, 7)
                .fails();
    }

    @Test
    void unansweredIncrementCountsAtMostOnce() {
        unknown(increment("k", 1), 1)
                .completed(increment("k", 1), new Sum(2, true), 2, 3)
                .completed(get("k"), found("3"), 4, 5)
                .fails();
    }

    @Test
    void twoUnansweredIncrementsMayBothCount() {
        unknown(increment("k", 1), 1)
                .unknown(increment("k", 1), 2)
                .completed(get("k"), found(null), 3, 4)
                .completed(get("k"), found("2"), 5, 6)
                .holds();
    }

    @Test
    void aWriteTakesNoEffectBeforeItIsInvoked() {
        completed(get("k"), found("a"), 1, 2)
                .completed(put("k", "a"), NEW, 3, 4)
                .fails();
    }

    @Test
    void unansweredWriteTakesNoEffectBeforeItIsInvoked() {
        completed(get("k"), found("a"), 1, 2).unknown(put("k", "a"), 3).fails();
    }

    @Test
    void unreadWriteCanExplainLaterResult() {
        unknown(put("k", "a"), 1).completed(put("k", "b"), OVERWROTE, 2, 3).holds();
        unknown(delete("k"), 4).completed(put("k", "c"), NEW, 5, 6).holds();
    }

    @Test
    void keysAreIndependent() {
        completed(put("a", "1"), NEW, 1, 2)
                .completed(get("b"), found(null), 3, 4)
                .completed(put("b", "2"), NEW, 5, 6)
                .completed(get("a"), found("1"), 7, 8)
                .holds();
    }

    @Test
    void rejectsReadOfHalfATransaction() {
        unknown(Call.transaction("a", null, "x", List.of("b")), 1)
                .completed(get("b"), found(null), 2, 3)
                .completed(get("a"), found("x"), 4, 5)
                .holds();
        completed(get("b"), found(null), 6, 7).fails();
    }

    @Test
    void scanIsAtomic() {
        completed(put("a1", "x"), NEW, 1, 9)
                .completed(put("a2", "y"), NEW, 1, 9)
                .completed(scan("a", 0), page("a1", "x"), 2, 3)
                .holds();
        completed(scan("a", 0), page("a2", "y"), 2, 3).fails();
    }

    @Test
    void scanOfUnwrittenKeysIsEmpty() {
        completed(put("b", "x"), NEW, 1, 2)
                .completed(scan("a", 0), page(), 3, 4)
                .completed(scan("c", 0), page(), 3, 4)
                .holds();
        completed(scan("c", 0), page("c1", "x"), 5, 6).fails();
    }

    @Test
    void limitedScanMustReportMoreKeys() {
        completed(put("a1", "x"), NEW, 1, 2)
                .completed(put("a2", "y"), NEW, 1, 2)
                .completed(scan("a", 1), new Page(List.of(new Pair("a1", "x")), true), 3, 4)
                .holds();
        completed(scan("a", 1), page("a1", "x"), 5, 6).fails();
    }

    @Test
    void reportsShortestFailingPrefix() {
        completed(put("k", "a"), NEW, 1_000, 2_000)
                .completed(get("k"), found("a"), 3_000, 4_000)
                .completed(get("k"), found(null), 5_000, 6_000)
                .completed(get("k"), found("a"), 7_000, 8_000)
                .completed(get("j"), found(null), 7_000, 8_000);
        assertThat(Linearizability.flaw(history)).isEqualToNormalizingNewlines("""
                        no order explains \
                                   4 .. 5            client 2   get k                            \
                        Found[value=null], the first of 4 to return that cannot be;
                        with what had returned before, the store may have held \
                        [[Pair[key=k, value=a]]]
                                   0 .. 1            client 0   put k a                          \
                        Written[existed=false]
                                   2 .. 3            client 1   get k                            \
                        Found[value=a]
                                   4 .. 5            client 2   get k                            \
                        Found[value=null]
                        """);
    }

    @Test
    void throwsWhenStateLimitIsExceeded() {
        for (int i = 0; i < 20; i++) {
            completed(put("k", "v" + i), i == 0 ? NEW : OVERWROTE, 0, 100 + i);
            completed(get("k"), found("v" + i), 1000 + i, 2000);
        }
        SequentialModel empty = SequentialModel.of(List.of("k"));
        assertThatThrownBy(() -> new LinearizationSearch(empty, history, 10_000).succeeds())
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("undecided after 10,000 states, at 9 of 40 operations");
    }

    @Test
    @Tag(Sample.TAG)
    void agreesWithBruteForce() {
        SplittableRandom random = new SplittableRandom(7);
        RandomHistory generator = new RandomHistory(random, 2, 3, 3, 0.2);
        int cases = Sample.of(2_000, 20_000);
        int good = 0;
        for (int i = 0; i < cases; i++) {
            List<Operation> some = generator.of(2 + random.nextInt(6));
            for (int n = i % 2 * 3; n > 0; n--) {
                some = generator.perturbed(some);
            }
            boolean expected = BruteForce.holds(some);
            assertThat(Linearizability.flaw(some) == null).as("%s", some).isEqualTo(expected);
            good += expected ? 1 : 0;
        }
        assertThat(good).isBetween(cases * 5 / 8, cases * 7 / 8);
    }

    /** With 5 % of the replies lost, the search visits about 200,000 states. */
    @Test
    @Tag("slow")
    void checksLongHistoryWithinStateLimit() {
        SplittableRandom random = new SplittableRandom(8);
        List<Operation> all = new RandomHistory(random, 20, 16, 1_000_000, 0.05).of(20_000);
        assertThat(Linearizability.flaw(all)).isNull();
    }

    @Test
    void findsViolationInLongHistory() {
        SplittableRandom random = new SplittableRandom(9);
        List<Operation> all = new RandomHistory(random, 2, 4, 1_000_000, 0.02).of(2_000);
        all.add(new Operation(9, get("a0"), found("never"), 500, 501));
        assertThat(Linearizability.flaw(all)).contains("get a0", "never");
    }
}
