package io.raftd.history;

import io.raftd.history.CallResult.Failed;
import io.raftd.history.CallResult.Found;
import io.raftd.history.CallResult.Page;
import io.raftd.history.CallResult.Pair;
import io.raftd.history.CallResult.Restored;
import io.raftd.history.CallResult.Sum;
import io.raftd.history.CallResult.Written;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The sequential specification of the key-value store, used by the linearizability checker. An
 * instance is an immutable state over a fixed set of keys. Two states over the same keys are equal
 * if their values are equal.
 */
final class SequentialModel {
    private final List<String> keys;
    private final @Nullable String[] values;
    private final int hash;

    /** The state after a call, and the call's result. */
    record Effect(SequentialModel next, CallResult outcome) {}

    private SequentialModel(List<String> keys, @Nullable String[] values) {
        this.keys = keys;
        this.values = values;
        this.hash = Arrays.hashCode(values);
    }

    /** Returns an empty store that can hold the given keys. */
    static SequentialModel of(Collection<String> keys) {
        List<String> sorted = keys.stream().distinct().sorted().toList();
        return new SequentialModel(sorted, new @Nullable String[sorted.size()]);
    }

    Effect after(Call call) {
        if (call.kind() == Call.Kind.SCAN) {
            return new Effect(this, scan(call.key(), Integer.parseInt(argument(call))));
        }
        int at = Collections.binarySearch(keys, call.key());
        String value = values[at];
        boolean existed = value != null;
        return switch (call.kind()) {
            case GET -> new Effect(this, new Found(value));
            case PUT -> new Effect(with(at, call.argument()), new Written(existed));
            case DELETE -> new Effect(with(at, null), new Written(existed));
            case COMPARE_AND_SET ->
                Objects.equals(value, call.expected())
                        ? new Effect(
                                with(at, call.argument()).withOthers(call), new Written(existed))
                        : new Effect(this, new Failed());
            case INCREMENT -> increment(at, Long.parseLong(argument(call)));
            case RESTORE -> new Effect(with(at, call.argument()), new Restored());
            case SCAN -> throw new IllegalStateException("a scan has no key");
        };
    }

    private static String argument(Call call) {
        return Objects.requireNonNull(call.argument());
    }

    private Effect increment(int at, long by) {
        String value = values[at];
        if (value != null && !isNumber(value)) {
            return new Effect(this, new Failed());
        }
        long before = value == null ? 0 : Long.parseLong(value);
        long sum = before + by;
        if (((before ^ sum) & (by ^ sum)) < 0) {
            return new Effect(this, new Failed());
        }
        return new Effect(with(at, Long.toString(sum)), new Sum(sum, value != null));
    }

    /** Returns whether the value is a number in the exact form of {@link Long#toString(long)}. */
    static boolean isNumber(String value) {
        try {
            return Long.toString(Long.parseLong(value)).equals(value);
        } catch (NumberFormatException none) {
            return false;
        }
    }

    private Page scan(String prefix, int limit) {
        List<Pair> pairs = new ArrayList<>();
        for (int at = 0; at < values.length; at++) {
            String value = values[at];
            if (value != null && keys.get(at).startsWith(prefix)) {
                if (limit > 0 && pairs.size() == limit) {
                    return new Page(pairs, true);
                }
                pairs.add(new Pair(keys.get(at), value));
            }
        }
        return new Page(pairs, false);
    }

    private SequentialModel withOthers(Call call) {
        SequentialModel next = this;
        for (String other : call.others()) {
            next = next.with(Collections.binarySearch(keys, other), call.argument());
        }
        return next;
    }

    private SequentialModel with(int at, @Nullable String value) {
        if (Objects.equals(values[at], value)) {
            return this;
        }
        @Nullable String[] changed = values.clone();
        changed[at] = value;
        return new SequentialModel(keys, changed);
    }

    /** Returns this state with the function applied to every value. */
    SequentialModel rename(UnaryOperator<String> name) {
        @Nullable String[] renamed = null;
        for (int at = 0; at < values.length; at++) {
            String value = values[at];
            if (value != null && !name.apply(value).equals(value)) {
                renamed = renamed == null ? values.clone() : renamed;
                renamed[at] = name.apply(value);
            }
        }
        return renamed == null ? this : new SequentialModel(keys, renamed);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || other instanceof SequentialModel m
                        && hash == m.hash
                        && Arrays.equals(values, m.values);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return scan("", 0).pairs().toString();
    }
}
