package io.raftd.sim;

import io.raftd.history.Call;
import io.raftd.history.Linearizability;
import io.raftd.history.Operation;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Generates the operations of simulated clients, and records and checks their outcomes. */
final class Workload {
    private static final int KEYS_IN_USE = 4;

    private final SeededRandom random;
    private final List<Operation> history = new ArrayList<>();
    private final List<byte[]> refused = new ArrayList<>();
    private int nextValue;
    private long done;
    private long unknown;

    Workload(SeededRandom random) {
        this.random = random;
    }

    /** Returns all keys that the clients use. */
    static List<String> keys() {
        return IntStream.range(0, KEYS_IN_USE).mapToObj(Workload::key).toList();
    }

    private static String key(int number) {
        return "k" + number;
    }

    /** Returns a random operation. Half of the keys are used mostly as counters. */
    Call next() {
        int number = random.below(KEYS_IN_USE);
        String key = key(number);
        if (number % 2 == 0 && random.withProbability(0.9)) {
            return random.withProbability(0.7) ? Call.increment(key, 1) : Call.get(key);
        }
        String value = "v" + nextValue++;
        return switch (random.below(5)) {
            case 0 -> Call.get(key);
            case 1 -> Call.put(key, value);
            case 2 -> Call.delete(key);
            case 3 -> {
                String expected =
                        random.withProbability(0.3) ? null : "v" + Math.max(0, nextValue - 2);
                yield Call.compareAndSet(key, expected, value);
            }
            default -> Call.increment(key, 1);
        };
    }

    void record(Operation operation) {
        if (operation.isKnown()) {
            done++;
        } else {
            unknown++;
        }
        history.add(operation);
    }

    /** Records a command that was definitely rejected. */
    void refused(byte[] command) {
        refused.add(command);
    }

    long done() {
        return done;
    }

    long unknown() {
        return unknown;
    }

    /** Checks that no rejected write was committed, and that the history is linearizable. */
    void check(Invariants invariants) {
        for (byte[] command : refused) {
            Long index = invariants.committedAt(command);
            Violation.unless(index == null, "a write that was refused is committed at %s", index);
        }
        String flaw = Linearizability.flaw(history);
        Violation.unless(flaw == null, "Linearizability: %s", flaw);
    }
}
