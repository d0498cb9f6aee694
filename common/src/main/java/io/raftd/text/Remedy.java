package io.raftd.text;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@code AlarmText.remedy}, for programs that were compiled against 1.0.0.
 *
 * @param lines all lines, without indentation
 * @param firstStep the first line that says what to do next
 * @param command the arguments of the first raftctl command in the lines
 * @param waits whether that command is {@code raftctl wait}
 * @deprecated use {@link Step}
 */
@Deprecated
public record Remedy(
        List<String> lines,
        @Nullable String firstStep,
        @Nullable String command,
        boolean waits) {}
