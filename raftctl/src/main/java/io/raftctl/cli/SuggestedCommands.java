package io.raftctl.cli;

import io.raftd.text.ShellWord;
import io.raftd.text.TypedText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Adds the user's connection options to suggested commands, so that they reach the same cluster.
 *
 * @param endpoints the value of {@code --endpoints}, or null if it was not given
 * @param tls the context and the TLS options as typed, each after a space
 */
public record SuggestedCommands(@Nullable String endpoints, String tls) {
    /** Matches the start of a command that contacts a cluster. Group 1 is its own -e, if any. */
    private static final String ONLINE_COMMAND = "raftctl( -e \\S+)?"
            + "(?= (?:status|health|doctor|dashboard|events|elections|member|leader|read-lease"
            + "|locks"
            + "|wait|kv|bench|debug|log(?! rebuild| repair)|snapshot(?! inspect| verify))\\b)"
            + "(?!(?:(?!raftctl ).)* --(?:data-dir|help|replay)\\b)";

    public static SuggestedCommands of(Globals globals) {
        // The endpoints are not parsed, because reporting an error must not fail.
        String typed = globals.endpointsOption();
        return new SuggestedCommands(
                typed == null ? null : String.join(",", TypedText.items(typed)),
                globals.contexts().typed() + globals.tls().typed());
    }

    /** Adds the options to each command in the line that needs them. A command keeps its own -e. */
    public String address(String line) {
        if (endpoints == null && tls.isEmpty()) {
            return line;
        }
        String option = endpoints == null ? "" : " -e " + ShellWord.of(endpoints);
        return Pattern.compile(ONLINE_COMMAND)
                .matcher(line)
                .replaceAll(start -> Matcher.quoteReplacement(
                        start.group() + (start.group(1) == null ? option : "") + tls));
    }
}
