package io.raftctl.cli;

import io.raftd.text.ShellWord;
import io.raftd.text.TypedText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Adds the user's connection options to the commands that raftctl suggests, for example in an error
 * message. If the user copies a suggested command, it then reaches the same cluster as the user's
 * original command.
 *
 * @param endpoints the value of {@code --endpoints}, or null if it was not given
 * @param tls the option {@code --context} and the TLS options, as the user typed them. A space
 *     precedes each option.
 */
public record SuggestedCommands(@Nullable String endpoints, String tls) {
    /**
     * Matches the start of a command that contacts a cluster. If the command already has the option
     * {@code -e}, group 1 captures that option.
     */
    private static final String ONLINE_COMMAND = "raftctl( -e \\S+)?"
            + "(?= (?:status|health|doctor|dashboard|events|elections|member|leader|read-lease"
            + "|locks|leases|feature-level|trace"
            + "|wait|kv|bench|debug|log(?! rebuild| repair)|snapshot(?! inspect| verify))\\b)"
            + "(?!(?:(?!raftctl ).)* --(?:data-dir|help|replay)\\b)";

    public static SuggestedCommands of(Globals globals) {
        // The endpoints are not parsed. Parsing could fail, and this code runs while another error
        // is being reported.
        String typed = globals.connection().endpointsOption();
        return new SuggestedCommands(
                typed == null ? null : String.join(",", TypedText.items(typed)),
                globals.connection().contexts().typed()
                        + globals.connection().tls().typed());
    }

    /**
     * Finds each command in the line that contacts a cluster, and adds the connection options to
     * it. If a command already has the option {@code -e}, its endpoints stay unchanged.
     */
    public String address(String line) {
        if (endpoints == null && tls.isEmpty()) {
            return line;
        }
        String option = endpoints == null ? "" : " -e " + ShellWord.of(endpoints);
        StringBuilder result = new StringBuilder();
        Matcher start = Pattern.compile(ONLINE_COMMAND).matcher(line);
        boolean inCommand = false;
        int done = 0;
        while (start.find()) {
            String before = line.substring(done, start.start());
            // A quoted argument of the previous command, such as a key, must stay as it is.
            if (!inCommand || !endsInQuotes(before)) {
                result.append(before).append(start.group());
                result.append(start.group(1) == null ? option : "").append(tls);
                inCommand = true;
                done = start.end();
            }
        }
        return result.append(line, done, line.length()).toString();
    }

    private static boolean endsInQuotes(String words) {
        boolean open = false;
        for (int at = 0; at < words.length(); at++) {
            char c = words.charAt(at);
            // An apostrophe within a word of prose opens nothing.
            boolean inProse = !open && at > 0 && Character.isLetterOrDigit(words.charAt(at - 1));
            open ^= c == '\'' && !inProse;
            at += c == '\\' && !open ? 1 : 0;
        }
        return open;
    }
}
