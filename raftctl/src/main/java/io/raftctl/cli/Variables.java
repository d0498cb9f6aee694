package io.raftctl.cli;

import io.raftd.text.InvalidInputException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The {@code RAFTCTL_*} environment variables, which stand between options and defaults. */
record Variables(Console console) {
    /** Returns the flag if it was given, or else the variable, or else the fallback. */
    <T> T or(@Nullable T flag, String variable, Function<String, T> reader, T fallback) {
        T value = flag != null ? flag : get(variable, reader);
        return value != null ? value : fallback;
    }

    /** Parses a {@code RAFTCTL_*} variable. Returns null if it is unset or empty. */
    <T> @Nullable T get(String variable, Function<String, T> reader) {
        String name = "RAFTCTL_" + variable;
        String text = console.environment().get(name);
        if (text == null || text.isEmpty()) {
            return null;
        }
        try {
            return reader.apply(text);
        } catch (InvalidInputException e) {
            throw Failure.of(e.at(name));
        }
    }
}
