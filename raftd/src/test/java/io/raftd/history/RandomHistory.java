package io.raftd.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Generates random linearizable histories for testing the linearizability checker. The generator
 * runs each call on a sequential store at some moment between the call's invocation and its return.
 * Keys come in pairs that share a prefix, so that a scan can cover more than one key.
 */
final class RandomHistory {
    private static final List<Call.Kind> KINDS = List.of(Call.Kind.values());
    private static final int STEP = 4;

    private final SplittableRandom random;
    private final int keys;
    private final int clients;
    private final int values;
    private final double unknown;

    private record Planned(int client, Call call, long invoked, long moment, long returned) {}

    /**
     * Creates a generator.
     *
     * @param values the number of distinct values to write
     * @param unknown the fraction of calls that get no reply
     */
    RandomHistory(SplittableRandom random, int keys, int clients, int values, double unknown) {
        this.random = random;
        this.keys = keys;
        this.clients = clients;
        this.values = values;
        this.unknown = unknown;
    }

    List<Operation> of(int size) {
        long[] free = new long[clients];
        List<Planned> planned = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            int client = random.nextInt(clients);
            long invoked = free[client] + random.nextInt(STEP);
            long moment = invoked + random.nextInt(STEP);
            long returned = moment + random.nextInt(STEP);
            free[client] = returned + 1;
            planned.add(new Planned(client, call(), invoked, moment, returned));
        }
        planned.sort(Comparator.comparingLong(Planned::moment));
        NavigableMap<String, String> store = new TreeMap<>();
        List<Operation> history = new ArrayList<>();
        for (Planned p : planned) {
            boolean lost = random.nextDouble() < unknown;
            if (lost) {
                history.add(Operation.unknown(p.client, p.call, p.invoked));
            }
            if (!lost || random.nextBoolean()) {
                CallResult outcome = BruteForce.execute(p.call, store);
                if (!lost) {
                    history.add(new Operation(p.client, p.call, outcome, p.invoked, p.returned));
                }
            }
        }
        return history;
    }

    private Call call() {
        int number = random.nextInt(keys);
        String prefix = Character.toString('a' + number / 2);
        String key = prefix + number % 2;
        return switch (KINDS.get(random.nextInt(KINDS.size()))) {
            case GET -> Call.get(key);
            case PUT -> Call.put(key, value());
            case DELETE -> Call.delete(key);
            case COMPARE_AND_SET ->
                random.nextBoolean()
                        ? Call.compareAndSet(key, valueOrNone(), value())
                        : Call.transaction(
                                key,
                                valueOrNone(),
                                valueOrNone(),
                                List.of(prefix + (number + 1) % 2));
            case INCREMENT -> Call.increment(key, 1 + random.nextInt(2));
            case RESTORE -> Call.restore(key, valueOrNone());
            case SCAN -> Call.scan(random.nextBoolean() ? prefix : key, random.nextInt(2));
        };
    }

    private @Nullable String valueOrNone() {
        return random.nextInt(3) == 0 ? null : value();
    }

    private String value() {
        int value = random.nextInt(values);
        return value < 2 ? Integer.toString(value) : "v" + value;
    }

    /**
     * Returns a copy of the history in which one operation's timing or result is changed. The copy
     * is not guaranteed to violate linearizability.
     */
    List<Operation> perturbed(List<Operation> history) {
        List<Operation> other = new ArrayList<>(history);
        int i = random.nextInt(other.size());
        Operation o = other.get(i);
        if (!o.isKnown()) {
            other.set(i, Operation.unknown(o.client(), o.call(), o.invoked() + 2 * STEP));
        } else if (random.nextBoolean()) {
            int shift = random.nextInt(4 * STEP) - 2 * STEP;
            long invoked = o.invoked() + shift;
            long returned = o.returned() + shift;
            other.set(i, new Operation(o.client(), o.call(), o.outcome(), invoked, returned));
        } else {
            NavigableMap<String, String> store = new TreeMap<>();
            for (int n = random.nextInt(4); n > 0; n--) {
                BruteForce.execute(call(), store);
            }
            CallResult outcome = BruteForce.execute(o.call(), store);
            other.set(i, new Operation(o.client(), o.call(), outcome, o.invoked(), o.returned()));
        }
        return other;
    }
}
