package io.raftctl.cli;

import io.raftctl.cli.config.ClusterContext;
import io.raftctl.output.Output;
import io.raftctl.output.OutputFormat;
import io.raftctl.output.TextStyle;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.ClusterMemory;
import io.raftd.client.api.RaftdClient;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.InvalidInputException;
import io.raftd.text.TerminalText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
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
