package io.raftctl.house;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Keeps obscure phrases out of messages, comments, scripts, manual pages and documents. The rules
 * for wording are in raftd/docs/style.md.
 */
class WordingTest {
    private static final List<String> OBSCURE = List.of(
            "nothing to complain of",
            "for hands used to",
            "scripts can tell by",
            "to come about",
            "any node's word",
            "the whole number that a key",
            "a leader that a quorum confirms",
            "the others following",
            "auto takes free ones",
            "asks before.",
            "no room for a dashboard",
            "as much again as",
            "were no majority",
            "behind it already",
            "requests in hand",
            "an event is none",
            "who is behind is told",
            "owing an answer",
            "while something holds",
            "who has not seen it",
            "amiss",
            "is none of",
            "so long as");

    /** These files quote the phrases as bad examples. */
    private static final Set<String> EXEMPT = Set.of("WordingTest.java", "style.md");

    private static final Pattern TEXT_FILE =
            Pattern.compile("[^.]*|.*[.](java|proto|md|txt|sh|bash|fish|[158])");

    /** Matches the characters between two words, including a line break within a comment. */
    private static final Pattern GAP = Pattern.compile("[\\s*/#\"+]+");

    @Test
    void noObscurePhraseIsLeft() throws IOException {
        List<String> found = new ArrayList<>();
        search(Sources.ROOT.resolve("README.md"), found);
        for (String top : List.of("common", "raftd", "raftctl", "man", "completions")) {
            search(Sources.ROOT.resolve(top), found);
        }
        assertThat(found).isEmpty();
    }

    private static void search(Path path, List<String> found) throws IOException {
        String name = String.valueOf(path.getFileName());
        if (name.equals("target") || EXEMPT.contains(name)) {
            return;
        }
        if (Files.isDirectory(path)) {
            try (Stream<Path> children = Files.list(path)) {
                for (Path child : children.toList()) {
                    search(child, found);
                }
            }
        } else if (TEXT_FILE.matcher(name).matches()) {
            String content =
                    Files.readString(path, StandardCharsets.ISO_8859_1).replace("\\(aq", "'");
            String words = GAP.matcher(" " + content).replaceAll(" ").toLowerCase(Locale.ROOT);
            OBSCURE.stream()
                    .filter(phrase -> words.contains(" " + phrase))
                    .forEach(phrase -> found.add(Sources.ROOT.relativize(path) + ": " + phrase));
        }
    }
}
