package io.raftd.kv.command;

import io.raftd.keys.KeyRange;

import java.util.Arrays;

/**
 * A condition that a {@link Transaction} checks to choose which operations to run. It compares one
 * property of a key, the {@code target}, with an operand. The condition must hold for every key in
 * the range {@code keys}. The order of the enum constants is part of the log format.
 *
 * @param number the operand for every target except {@link Target#VALUE}
 * @param value the operand for the target {@link Target#VALUE}
 */
public record Comparison(
        KeyRange keys, Target target, Relation relation, long number, byte[] value) {
    /** The property of a key that is compared. */
    public enum Target {
        VERSION,
        CREATE_REVISION,
        MOD_REVISION,
        VALUE,
        LEASE
    }

    /** How the property must relate to the operand. */
    public enum Relation {
        EQUAL,
        GREATER,
        LESS,
        NOT_EQUAL
    }

    /** Returns how much of a value {@link #holdsFor} needs. */
    public int neededBytes() {
        return value.length + 1;
    }

    public boolean holdsFor(Item item) {
        return accepts(
                switch (target) {
                    case VERSION -> Long.compare(item.version(), number);
                    case CREATE_REVISION -> Long.compare(item.createRevision(), number);
                    case MOD_REVISION -> Long.compare(item.modRevision(), number);
                    case VALUE -> Arrays.compareUnsigned(item.value(), value);
                    case LEASE -> Long.compare(item.lease(), number);
                });
    }

    /**
     * Evaluates the condition for a range that contains no key. The result is always false for
     * {@link Target#VALUE}. Every other target counts as 0.
     */
    public boolean holdsWithoutKeys() {
        return target != Target.VALUE && accepts(Long.compare(0, number));
    }

    private boolean accepts(int order) {
        return switch (relation) {
            case EQUAL -> order == 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
            case NOT_EQUAL -> order != 0;
        };
    }
}
