package io.raftd.watch;

import io.raftd.capacity.work.WorkBudget;

import java.util.LinkedHashSet;
import java.util.function.Consumer;

/**
 * A visit to each watch of a set, in slices between which the set may change. It reaches every
 * watch that stays in the set, and may reach one twice.
 */
final class Round {
    private final LinkedHashSet<Watch> watches;
    private final Consumer<Watch> visit;
    private int left;

    @SuppressWarnings("NonApiType") // the order of insertion matters
    Round(LinkedHashSet<Watch> watches, Consumer<Watch> visit) {
        this.watches = watches;
        this.visit = visit;
        left = watches.size();
    }

    /** Continues until the budget is used up. Returns whether the round is complete. */
    boolean advance(WorkBudget budget) {
        for (; left > 0 && !watches.isEmpty(); left--) {
            if (budget.isUsedUp()) {
                return false;
            }
            budget.spend(WorkBudget.KEY);
            Watch first = watches.iterator().next();
            watches.remove(first);
            watches.add(first);
            visit.accept(first);
        }
        return true;
    }
}
