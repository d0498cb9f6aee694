package io.raftd.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether a history of client operations is linearizable (Herlihy and Wing). A history is
 * linearizable if a sequential store could have produced every result. That store must run each
 * operation at some moment between the operation's invocation and its return.
 *
 * <p>Each key is normally checked separately. Keys covered by the same scan or transaction are
 * checked together.
 */
public final class Linearizability {
    /** The maximum number of states that one search may visit. Each takes a few hundred bytes. */
    private static final long MAX_STATES = 1_000_000;

    private static final int ROWS = 20;

    private Linearizability() {}

    /**
     * Returns null if the history is linearizable. Otherwise returns a description of the history's
     * shortest non-linearizable prefix.
     *
     * @throws IllegalStateException if the search visits too many states
     */
    public static @Nullable String flaw(List<Operation> history) {
        for (List<Operation> part : independent(history)) {
            SequentialModel empty = empty(part);
            if (!new LinearizationSearch(empty, part, MAX_STATES).succeeds()) {
                return explain(empty, part);
            }
        }
        return null;
    }

    private static SequentialModel empty(List<Operation> part) {
        return SequentialModel.of(part.stream()
                .map(Operation::call)
                .filter(call -> call.kind() != Call.Kind.SCAN)
                .flatMap(Call::keys)
                .toList());
    }

    /**
     * Groups the operations by key. All keys covered by one scan or transaction go into the same
     * group.
     */
    private static Iterable<List<Operation>> independent(List<Operation> history) {
        TreeMap<String, String> parents = new TreeMap<>();
        for (Operation o : history) {
            if (o.call().kind() != Call.Kind.SCAN) {
                o.call().keys().forEach(key -> parents.put(key, key));
            }
        }
        for (Operation o : history) {
            if (o.call().kind() == Call.Kind.SCAN) {
                join(parents, o.call().key());
            }
            for (String other : o.call().others()) {
                parents.put(root(parents, other), root(parents, o.call().key()));
            }
        }
        Map<String, List<Operation>> parts = new LinkedHashMap<>();
        for (Operation o : history) {
            String key = o.call().key();
            boolean scan = o.call().kind() == Call.Kind.SCAN;
            String member = scan ? parents.ceilingKey(key) : key;
            String part = member != null && member.startsWith(key) ? root(parents, member) : "";
            parts.computeIfAbsent(part, p -> new ArrayList<>()).add(o);
        }
        return parts.values();
    }

    private static void join(NavigableMap<String, String> parents, String prefix) {
        String first = parents.ceilingKey(prefix);
        if (first == null) {
            return;
        }
        for (String key : parents.tailMap(first, false).keySet()) {
            if (!key.startsWith(prefix)) {
                return;
            }
            parents.put(root(parents, key), root(parents, first));
        }
    }

    private static String root(Map<String, String> parents, String key) {
        String root = key;
        String parent = parents.get(root);
        while (parent != null && !parent.equals(root)) {
            root = parent;
            parent = parents.get(root);
        }
        return root;
    }

    private static String explain(SequentialModel empty, List<Operation> history) {
        List<Operation> known = history.stream()
                .filter(Operation::isKnown)
                .sorted(Comparator.comparingLong(Operation::returned))
                .toList();
        int ordered = 0;
        int returned = known.size();
        while (returned - ordered > 1) {
            int half = (ordered + returned) >>> 1;
            List<Operation> some = prefix(history, known, half);
            if (new LinearizationSearch(empty, some, MAX_STATES).succeeds()) {
                ordered = half;
            } else {
                returned = half;
            }
        }
        List<Operation> shortest = prefix(history, known, returned);
        LinearizationSearch search = new LinearizationSearch(empty, shortest, MAX_STATES);
        if (search.succeeds()) {
            throw new IllegalStateException("the failing prefix is linearizable");
        }
        return "no order explains %s, the first of %,d to return that cannot be;%n"
                        .formatted(row(known.get(returned - 1), shortest), known.size())
                + "with what had returned before, the store may have held %s%n%s"
                        .formatted(search.furthest(), table(shortest));
    }

    /**
     * Returns the history up to the moment when {@code count} operations had returned. Operations
     * still in progress at that time get an unknown outcome.
     */
    private static List<Operation> prefix(
            List<Operation> history, List<Operation> known, int count) {
        long end = known.get(count - 1).returned();
        List<Operation> prefix = new ArrayList<>(known.subList(0, count));
        for (Operation o : history) {
            if (!o.isKnown() && o.invoked() <= end) {
                prefix.add(o);
            }
        }
        for (Operation o : known.subList(count, known.size())) {
            if (o.invoked() <= end) {
                prefix.add(Operation.unknown(o.client(), o.call(), o.invoked()));
            }
        }
        return prefix;
    }

    /** Formats the most recent operations, both completed and unanswered, in invocation order. */
    private static String table(List<Operation> history) {
        Stream<Operation> known = history.stream()
                .filter(Operation::isKnown)
                .sorted(Comparator.comparingLong(Operation::returned).reversed());
        Stream<Operation> unknown = history.stream()
                .filter(o -> !o.isKnown())
                .sorted(Comparator.comparingLong(Operation::invoked).reversed());
        List<Operation> shown = Stream.concat(known.limit(ROWS), unknown.limit(ROWS))
                .sorted(Comparator.comparingLong(Operation::invoked))
                .toList();
        StringBuilder text = new StringBuilder();
        shown.forEach(o -> text.append(row(o, history)).append(System.lineSeparator()));
        int hidden = history.size() - shown.size();
        return hidden > 0
                ? "(%,d earlier operations are not shown)%n%s".formatted(hidden, text)
                : text.toString();
    }

    /** Formats one operation, with times in microseconds since the first invocation. */
    private static String row(Operation o, List<Operation> history) {
        long zero = history.stream().mapToLong(Operation::invoked).min().orElse(0);
        String invoked = "%,d".formatted((o.invoked() - zero) / 1000);
        String returned = o.isKnown() ? "%,d".formatted((o.returned() - zero) / 1000) : "";
        return "%12s .. %-12s client %-3d %-32s %s"
                .formatted(
                        invoked,
                        returned,
                        o.client(),
                        o.call(),
                        o.isKnown() ? o.outcome() : "in doubt");
    }
}
