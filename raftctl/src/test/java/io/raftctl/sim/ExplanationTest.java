package io.raftctl.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.sim.ExplanationRun.Fault;
import io.raftctl.sim.ExplanationRun.Mark;
import io.raftctl.sim.ExplanationRun.Scope;
import io.raftd.testing.TestRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Prints how many faults of each kind {@code elections history} explains rightly. {@code -Dscale=N}
 * runs N seeds of each.
 */
class ExplanationTest {
    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void explanationOutlivesTheFormerLeaderAndItsSuccessor() {
        List<String> changed = new ArrayList<>();
        for (Scope scope : Scope.values()) {
            for (Fault fault : Fault.values()) {
                if (scope == Scope.LEADER || fault != Fault.TRANSFER) {
                    count(fault, scope, changed);
                }
            }
        }
        assertThat(changed)
                .as("the explanations that a replacement has changed")
                .isEmpty();
    }

    private static void count(Fault fault, Scope scope, List<String> changed) {
        List<Set<Mark>> runs = new ArrayList<>();
        for (long seed = TestRun.seed(1); runs.size() < TestRun.scaled(1); seed++) {
            runs.add(new ExplanationRun(seed, fault, scope).run());
            if (!runs.getLast().contains(Mark.UNCHANGED)) {
                changed.add(fault + " of the " + scope + ", seed " + seed);
            }
        }
        StringBuilder row = new StringBuilder("%-10s %-8s".formatted(fault, scope));
        for (Mark mark : Mark.values()) {
            long right = runs.stream().filter(marks -> marks.contains(mark)).count();
            row.append("  %s %d/%d".formatted(mark, right, runs.size()));
        }
        System.out.println(row);
    }
}
