package io.raftctl.cli;

import io.raftd.protocol.ErrorCode;

/** Keeps an empty shell variable from widening a change to all keys. */
public final class EmptyValues {
    private EmptyValues() {}

    /** Fails if a prefix is empty, unless {@code --force} is given. */
    public static void checkPrefix(String prefix, Flag force) {
        check(prefix, force, "the prefix is empty", "add --force if you mean all keys");
    }

    /** Fails if the first key of a range is empty, unless {@code --force} is given. */
    public static void checkFirstKey(String key, Flag force) {
        check(key, force, "the first key is empty", "add --force to start at the lowest key");
    }

    private static void check(String key, Flag force, String problem, String advice) {
        if (key.isEmpty() && !force.isSet()) {
            throw new Failure(ErrorCode.REFUSED, problem).unchanged().withNext(advice);
        }
    }
}
