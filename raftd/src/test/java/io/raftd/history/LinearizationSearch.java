package io.raftd.history;

import io.raftd.history.Call.Kind;
import io.raftd.history.CallResult.Found;
import io.raftd.history.CallResult.Page;
import io.raftd.history.CallResult.Pair;
import io.raftd.history.SequentialModel.Effect;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Searches for a linearization of a history: an order of its operations that respects real time and
 * produces every result that the clients saw.
 *
 * <p>The search backtracks (Wing and Gong) and caches which sets of operations led to which state
 * (Lowe). Completed operations are sorted by return time and tried in that sequence. The
 * <em>frontier</em> is the first such operation that is not yet placed in the linearization. A
 * cache key lists only the placed operations after the frontier. There are usually few, so the keys
 * stay small.
 *
 * <p>An <em>unknown write</em> is a write whose outcome the client never learned. It may take
 * effect at any time after its invocation, or never. It is enough to try linearizations that use as
 * few unknown writes as possible and place them as late as possible. The search therefore skips an
 * unknown write that changes nothing, makes no difference to the next operation, or commutes with
 * that operation. Among identical unknown writes, the oldest is used first.
 */
final class LinearizationSearch {
    /**
     * The placeholder for a value on which no remaining result depends. States that differ only in
     * such values become equal, so the cache has more hits.
     */
    private static final String UNREAD = "(unread)";

    private static final int STATES_SHOWN = 4;

    private final List<Operation> known;
    /**
     * {@code earliest[i]} is the earliest invocation time in {@link #known} at index i or later.
     */
    private final long[] earliest;

    private final List<UnknownWrites> unknown;
    private final Map<String, Long> lastRead;
    private final boolean hasIncrements;
    private final long maxStates;
    private final BitSet ordered = new BitSet();
    private final BitSet used = new BitSet();
    private final Deque<Position> path = new ArrayDeque<>();
    /** For each visited state, the sets of unknown writes that were used to reach it. */
    private final Map<Reached, List<BitSet>> visited = new HashMap<>();

    private final Set<SequentialModel> furthest = new LinkedHashSet<>();
    private int furthestFrontier = -1;
    private long states;

    /**
     * A group of identical unknown writes. Their bits in {@link #used} start at {@code first}, and
     * are followed by one bit that is always clear.
     */
    private record UnknownWrites(Call call, int first, List<Long> invoked) {}

    /**
     * The unknown write that was placed just now.
     *
     * @param unknown the index of the write's group
     * @param before the state before the write
     */
    private record LastUnknown(int unknown, SequentialModel before) {}

    /**
     * A cache key: a state and the operations that led to it. These are all operations before the
     * frontier, plus the later operations listed in {@code beyond}.
     */
    private record Reached(
            int frontier,
            BitSet beyond,
            SequentialModel state,
            @Nullable LastUnknown lastUnknown) {}

    /** A node of the search tree, with the next operation to try from it. */
    private static final class Position {
        private final int frontier;
        private final SequentialModel state;
        private final @Nullable LastUnknown lastUnknown;
        /** The index of the operation that led to this position. */
        private final int taken;

        private int next;

        Position(
                int frontier, SequentialModel state, @Nullable LastUnknown lastUnknown, int taken) {
            this.frontier = frontier;
            this.state = state;
            this.lastUnknown = lastUnknown;
            this.taken = taken;
            this.next = frontier;
        }
    }

    /**
     * Prepares a search.
     *
     * @param empty an empty model that covers every key in the history
     * @param maxStates the number of states after which the search gives up
     */
    LinearizationSearch(SequentialModel empty, List<Operation> history, long maxStates) {
        this.maxStates = maxStates;
        hasIncrements = history.stream().anyMatch(o -> o.call().kind() == Kind.INCREMENT);
        lastRead = lastRead(history);
        List<Operation> alike = history.stream().map(this::mergeUnread).toList();
        known = alike.stream()
                .filter(Operation::isKnown)
                .sorted(Comparator.comparingLong(Operation::returned))
                .toList();
        earliest = new long[known.size() + 1];
        earliest[known.size()] = Long.MAX_VALUE;
        for (int i = known.size() - 1; i >= 0; i--) {
            earliest[i] = Math.min(earliest[i + 1], known.get(i).invoked());
        }
        unknown = unknown(alike);
        path.push(new Position(0, empty, null, -1));
    }

    /**
     * For each value, finds the last operation whose result depends on that value. Maps the value
     * to the operation's return time.
     */
    private static Map<String, Long> lastRead(List<Operation> history) {
        Map<String, Long> last = new HashMap<>();
        for (Operation o : history) {
            read(o).forEach(value -> last.merge(value, o.returned(), Math::max));
        }
        return last;
    }

    /** Returns the values that the operation's result depends on. */
    private static List<String> read(Operation o) {
        if (o.outcome() instanceof Found found && found.value() != null) {
            return List.of(found.value());
        } else if (o.outcome() instanceof Page page) {
            return page.pairs().stream().map(Pair::value).toList();
        }
        String expected = o.call().expected();
        return expected == null ? List.of() : List.of(expected);
    }

    /** Returns whether no result at or after {@code time} depends on the value. */
    private boolean isUnread(String value, long time) {
        return lastRead.getOrDefault(value, Long.MIN_VALUE) < time
                && !(hasIncrements && SequentialModel.isNumber(value));
    }

    private Operation mergeUnread(Operation o) {
        Kind kind = o.call().kind();
        boolean writes = kind == Kind.PUT || kind == Kind.COMPARE_AND_SET || kind == Kind.RESTORE;
        String value = writes ? o.call().argument() : null;
        return value != null && isUnread(value, o.invoked()) ? o.withArgument(UNREAD) : o;
    }

    private static List<UnknownWrites> unknown(List<Operation> history) {
        Map<Call, List<Long>> invoked = new LinkedHashMap<>();
        history.stream()
                .filter(o -> !o.isKnown() && !o.call().kind().reads())
                .sorted(Comparator.comparingLong(Operation::invoked))
                .forEach(o -> invoked.computeIfAbsent(o.call(), c -> new ArrayList<>())
                        .add(o.invoked()));
        List<UnknownWrites> all = new ArrayList<>();
        int first = 0;
        for (Map.Entry<Call, List<Long>> each : invoked.entrySet()) {
            all.add(new UnknownWrites(each.getKey(), first, each.getValue()));
            first += each.getValue().size() + 1;
        }
        return all;
    }

    /**
     * Returns whether a linearization exists.
     *
     * @throws IllegalStateException if the search visits more than {@code maxStates} states
     */
    boolean succeeds() {
        while (!path.isEmpty()) {
            Position here = path.element();
            note(here);
            if (here.frontier == known.size()) {
                return true;
            }
            Position next = next(here);
            if (next != null) {
                path.push(next);
            } else {
                path.pop();
                undo(here.taken);
            }
        }
        return false;
    }

    /** Returns a few of the states at the furthest frontier that the search reached. */
    Set<SequentialModel> furthest() {
        return furthest;
    }

    private void note(Position here) {
        if (here.frontier > furthestFrontier) {
            furthestFrontier = here.frontier;
            furthest.clear();
        }
        if (here.frontier == furthestFrontier && furthest.size() < STATES_SHOWN) {
            furthest.add(here.state);
        }
    }

    /** Returns the next untried successor, or null if there is none. */
    private @Nullable Position next(Position here) {
        long horizon = known.get(here.frontier).returned();
        while (here.next < known.size()) {
            int i = here.next++;
            if (earliest[i] > horizon) {
                here.next = known.size();
            } else if (!ordered.get(i) && known.get(i).invoked() <= horizon) {
                Position next = take(here, i);
                if (next != null) {
                    return next;
                }
            }
        }
        while (here.next < known.size() + unknown.size()) {
            int i = here.next++;
            UnknownWrites write = unknown.get(i - known.size());
            int count = used.nextClearBit(write.first) - write.first;
            if (count < write.invoked.size() && write.invoked.get(count) <= horizon) {
                Position next = takeUnknown(here, i);
                if (next != null) {
                    return next;
                }
            }
        }
        return null;
    }

    private @Nullable Position take(Position here, int i) {
        Operation o = known.get(i);
        Effect effect = here.state.after(o.call());
        if (!effect.outcome().equals(o.outcome()) || isRedundant(here.lastUnknown, effect, o)) {
            return null;
        }
        ordered.set(i);
        int frontier = ordered.nextClearBit(here.frontier);
        return visit(new Position(frontier, effect.next(), null, i));
    }

    /** Replaces a value with {@link #UNREAD} if no result at or after the frontier needs it. */
    private SequentialModel forget(SequentialModel state, int frontier) {
        if (frontier == known.size()) {
            return state;
        }
        long time = known.get(frontier).returned();
        return state.rename(value -> isUnread(value, time) ? UNREAD : value);
    }

    private @Nullable Position takeUnknown(Position here, int i) {
        UnknownWrites write = unknown.get(i - known.size());
        Effect effect = here.state.after(write.call);
        if (effect.next().equals(here.state)
                || isRedundant(here.lastUnknown, effect, i - known.size())) {
            return null;
        }
        used.set(used.nextClearBit(write.first));
        LastUnknown lastUnknown = new LastUnknown(i - known.size(), here.state);
        return visit(new Position(here.frontier, effect.next(), lastUnknown, i));
    }

    /** Returns whether the unknown write just before {@code o} could be omitted or postponed. */
    private boolean isRedundant(@Nullable LastUnknown lastUnknown, Effect effect, Operation o) {
        if (lastUnknown == null) {
            return false;
        }
        Effect without = lastUnknown.before.after(o.call());
        return without.outcome().equals(o.outcome())
                && (without.next().equals(effect.next()) || commutes(lastUnknown, without, effect));
    }

    private boolean isRedundant(@Nullable LastUnknown lastUnknown, Effect effect, int write) {
        if (lastUnknown == null) {
            return false;
        }
        Effect without = lastUnknown.before.after(unknown.get(write).call);
        return without.next().equals(effect.next())
                || write < lastUnknown.unknown && commutes(lastUnknown, without, effect);
    }

    private boolean commutes(LastUnknown lastUnknown, Effect without, Effect effect) {
        Call unknownCall = unknown.get(lastUnknown.unknown).call;
        return without.next().after(unknownCall).next().equals(effect.next());
    }

    private @Nullable Position visit(Position next) {
        BitSet beyond = ordered.get(next.frontier, known.size());
        Reached reached = new Reached(
                next.frontier, beyond, forget(next.state, next.frontier), next.lastUnknown);
        List<BitSet> before = visited.computeIfAbsent(reached, r -> new ArrayList<>(1));
        if (before.stream().anyMatch(this::isUsed)) {
            undo(next.taken);
            return null;
        }
        before.add((BitSet) used.clone());
        if (++states > maxStates) {
            throw new IllegalStateException("undecided after %,d states, at %,d of %,d operations"
                    .formatted(maxStates, next.frontier, known.size()));
        }
        return next;
    }

    /**
     * Returns whether the current path has used every write in {@code some}. If so, the path can be
     * pruned, because it has no options that the earlier visit lacked.
     *
     * @param some the unknown writes used by an earlier visit to the same state
     */
    private boolean isUsed(BitSet some) {
        BitSet rest = (BitSet) some.clone();
        rest.andNot(used);
        return rest.isEmpty();
    }

    private void undo(int i) {
        if (i >= known.size()) {
            UnknownWrites write = unknown.get(i - known.size());
            used.clear(used.nextClearBit(write.first) - 1);
        } else if (i >= 0) {
            ordered.clear(i);
        }
    }
}
