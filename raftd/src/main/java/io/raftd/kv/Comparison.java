package io.raftd.kv;

import io.raftd.keys.KeyRange;

import java.util.Arrays;

/**
 * A condition of a {@link Transaction}. It must hold for every key in the range. The order of the
 * enum constants is part of the log format.
 *
 * @param number the operand, unless the target is the value
 * @param value the operand if the target is the value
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

    boolean holdsFor(Item item) {
        return accepts(
                switch (target) {
                    case VERSION -> Long.compare(item.version(), number);
                    case CREATE_REVISION -> Long.compare(item.createRevision(), number);
                    case MOD_REVISION -> Long.compare(item.modRevision(), number);
                    case VALUE -> Arrays.compareUnsigned(item.value(), value);
                    case LEASE -> Long.compare(item.lease(), number);
                });
    }

    /** A missing key has no value to compare, and all of its numbers are 0. */
    boolean holdsWithoutKeys() {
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
