package io.raftd.mutants;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The unified diff of one file, for mutation testing. Its line numbers are ignored. */
record Diff(String file, List<Hunk> hunks) {
    private static final String FROM = "--- a/";

    /** Parses all diffs in a text, ignoring any lines before the first diff. */
    static List<Diff> parse(List<String> lines) {
        List<Diff> diffs = new ArrayList<>();
        for (int i = start(lines); i < lines.size(); ) {
            String file = lines.get(i).substring(FROM.length());
            if (!lines.get(i + 1).equals("+++ b/" + file)) {
                throw new IllegalArgumentException(file + " becomes " + lines.get(i + 1));
            }
            List<String> rest = lines.subList(i + 2, lines.size());
            List<String> own = rest.subList(0, start(rest));
            diffs.add(new Diff(file, hunks(file, own)));
            i += 2 + own.size();
        }
        return diffs;
    }

    /**
     * Returns the index of the line that starts the first diff, or the number of lines if there is
     * no diff.
     */
    static int start(List<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).startsWith(FROM)) {
                return i;
            }
        }
        return lines.size();
    }

    private static List<Hunk> hunks(String file, List<String> lines) {
        List<Hunk> hunks = new ArrayList<>();
        for (int i = 0; i < lines.size(); ) {
            String header = lines.get(i++);
            if (!header.startsWith("@@ ")) {
                throw new IllegalArgumentException(file + ": no hunk begins with: " + header);
            }
            List<String> own = lines.stream()
                    .skip(i)
                    .takeWhile(line -> !line.startsWith("@@ "))
                    .toList();
            hunks.add(Hunk.parse(header, own));
            i += own.size();
        }
        return hunks;
    }

    /** Changes the lines of the sources, which are by name, and returns the changed names. */
    List<String> applyTo(Map<String, List<String>> sources) {
        return hunks.stream().map(hunk -> hunk.applyTo(sources, file)).toList();
    }
}
