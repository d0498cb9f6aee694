package io.raftd.history;

import io.raftd.history.CallResult.Failed;
import io.raftd.history.CallResult.Found;
import io.raftd.history.CallResult.Page;
import io.raftd.history.CallResult.Pair;
import io.raftd.history.CallResult.Restored;
import io.raftd.history.CallResult.Sum;
import io.raftd.history.CallResult.Written;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A slow but simple linearizability checker that tries every order of the operations. Tests use it
 * as a reference for {@link Linearizability}. The two checkers have separate models of the store.
 *
 * <p>A history is linearizable if some sequential order produces every result that the clients saw.
 * The order must include all completed operations. Operations with an unknown outcome are optional.
 * If operation A returned before operation B was invoked, A must come before B.
 */
final class BruteForce {
    private BruteForce() {}

    static boolean holds(List<Operation> history) {
        return holds(history, new TreeMap<>());
    }

    private static boolean holds(List<Operation> left, NavigableMap<String, String> store) {
        if (left.stream().noneMatch(Operation::isKnown)) {
            return true;
        }
        for (Operation next : left) {
            List<Operation> rest = new ArrayList<>(left);
            rest.remove(next);
            boolean inTime = rest.stream().allMatch(o -> o.returned() >= next.invoked());
            NavigableMap<String, String> after = new TreeMap<>(store);
            CallResult outcome = execute(next.call(), after);
            boolean matches = next.outcome() == null || next.outcome().equals(outcome);
            if (inTime && matches && holds(rest, after)) {
                return true;
            }
        }
        return false;
    }

    /** Applies a call to the store and returns its result. */
    static CallResult execute(Call call, NavigableMap<String, String> store) {
        String key = call.key();
        String value = store.get(key);
        boolean existed = store.containsKey(key);
        return switch (call.kind()) {
            case GET -> new Found(value);
            case PUT -> {
                store.put(key, Objects.requireNonNull(call.argument()));
                yield new Written(existed);
            }
            case DELETE -> {
                store.remove(key);
                yield new Written(existed);
            }
            case COMPARE_AND_SET -> {
                if (!Objects.equals(value, call.expected())) {
                    yield new Failed();
                }
                call.keys().forEach(each -> store.compute(each, (same, old) -> call.argument()));
                yield new Written(existed);
            }
            case INCREMENT -> increment(call, store);
            case RESTORE -> {
                if (call.argument() == null) {
                    store.remove(key);
                } else {
                    store.put(key, call.argument());
                }
                yield new Restored();
            }
            case SCAN -> {
                List<Pair> pairs = new ArrayList<>();
                store.forEach((k, v) -> {
                    if (k.startsWith(key)) {
                        pairs.add(new Pair(k, v));
                    }
                });
                int limit = Integer.parseInt(Objects.requireNonNull(call.argument()));
                boolean more = limit > 0 && limit < pairs.size();
                yield new Page(more ? pairs.subList(0, limit) : pairs, more);
            }
        };
    }

    private static CallResult increment(Call call, NavigableMap<String, String> store) {
        String value = store.get(call.key());
        if (value != null && !value.matches("0|-?[1-9][0-9]*")) {
            return new Failed();
        }
        BigInteger sum = new BigInteger(value == null ? "0" : value)
                .add(new BigInteger(Objects.requireNonNull(call.argument())));
        if (sum.bitLength() > 63) {
            return new Failed();
        }
        store.put(call.key(), sum.toString());
        return new Sum(sum.longValue(), value != null);
    }
}
