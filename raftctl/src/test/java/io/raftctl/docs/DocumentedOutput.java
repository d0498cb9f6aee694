package io.raftctl.docs;

import static java.util.stream.Collectors.joining;

import io.raftctl.e2e.FileSystemWarning;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares documented output with real output, ignoring the parts that vary between runs. */
final class DocumentedOutput {
    /** Matches progress lines. They are ignored, because they appear only if a command is slow. */
    private static final Pattern PROGRESS =
            Pattern.compile("^(n\\d is catching up|n\\d is (receiving|writing) a snapshot"
                    + "|Reading the snapshot|Sending the keys|Deleting keys|put: \\d+/s)");

    private static final String PATH = "(?<!\\S)/\\S+";
    private static final String CLUSTER_ID = "\\b\\p{XDigit}{8}(-[-\\p{XDigit}]{27})?\\b";
    private static final String TIME = "([-\\d]+-\\d\\d[ T])?\\d\\d:[\\d:.]+Z";
    private static final String NODES = "\\bn\\d( n\\d)*\\b";
    private static final String ROLE_CELL = "(?<=  )(leader|follower)(?=  )";

    /**
     * Matches a number with its unit. A number of voters does not match, because that number is the
     * same in every run and must be compared.
     */
    private static final String QUANTITY = "(?<!can lose )(?!(\\d of )?\\d voter)"
            + "(\\d+([.,]\\d+)*( ?([KMGT]iB|B|[mµu]?s|m)(?![a-z]))?)+";

    private static final Pattern VARYING =
            Pattern.compile(String.join("|", PATH, TIME, CLUSTER_ID, NODES, ROLE_CELL, QUANTITY));

    private DocumentedOutput() {}

    /** In the documented text, {@code ...} stands for any lines, or for any part of one line. */
    static boolean matches(String documented, String actual) {
        String regex = normalize(documented).map(DocumentedOutput::regex).collect(joining());
        return normalize(FileSystemWarning.removeFrom(actual))
                .map(line -> line + "\n")
                .collect(joining())
                .matches(regex);
    }

    private static String regex(String line) {
        if (line.equals("...")) {
            return "(?s:.*\n)?";
        }
        return Stream.of(line.split(" ?\\.\\.\\. ?", -1))
                .map(Pattern::quote)
                .collect(joining(".*", "", "\n"));
    }

    private static Stream<String> normalize(String text) {
        return text.lines()
                .filter(line -> !line.isBlank() && !PROGRESS.matcher(line).find())
                .map(line -> VARYING.matcher(line).replaceAll("#").strip().replaceAll(" +", " "));
    }
}
