package io.raftd.config;

import io.raftd.text.InvalidInputException;
import io.raftd.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.tomlj.Toml;
import org.tomlj.TomlParseResult;

/**
 * Hands a text to the TOML parser so that a wrong file cannot exhaust a running node. The parser
 * takes quadratic time for a run of comments or empty lines, so those are left out. It keeps
 * kilobytes for each error, so it sees more of the text only while it finds none.
 */
final class TomlText {
    private static final int MAX_LINE = 64 << 10;
    private static final int FIRST_PART = 16 << 10;
    private static final int MAX_QUOTED = 4096;

    /** A line that the parser sees, and its number in the file. */
    private record Line(int number, String text) {}

    private final List<Line> lines = new ArrayList<>();

    TomlText(String name, String text) {
        int number = 0;
        for (String line : (Iterable<String>) text.lines()::iterator) {
            number++;
            String content = line.strip();
            if (content.isEmpty() || content.startsWith("#")) {
                continue;
            }
            if (line.length() > MAX_LINE) {
                throw new InvalidInputException(
                        name + ":" + number + ": the line is longer than " + Phrases.size(MAX_LINE),
                        "check that this is the right file, and spread a list over several lines");
            }
            lines.add(new Line(number, line));
        }
        lines.add(new Line(number + 1, ""));
    }

    /** Parses the whole text, or a first part of it that has an error. */
    TomlParseResult parse() {
        StringBuilder part = new StringBuilder();
        int count = 0;
        int nextTrial = FIRST_PART;
        for (Line line : lines.subList(0, lines.size() - 1)) {
            part.append(line.text).append('\n');
            int last = ++count;
            if (part.length() > nextTrial) {
                TomlParseResult trial = Toml.parse(part.toString());
                // An error at the end may only mean that a list goes on.
                if (trial.errors().stream().anyMatch(error -> error.position().line() < last)) {
                    return trial;
                }
                nextTrial = 2 * part.length();
            }
        }
        return Toml.parse(part.toString());
    }

    /** Converts a line number of the parser to the number in the file. */
    int number(int parsed) {
        return at(parsed).number;
    }

    /** Converts the line number in a message such as "previously defined at line 2, column 1". */
    String renumber(String message) {
        return Pattern.compile("(?<= at line )\\d+(?=, column \\d+$)")
                .matcher(message)
                .replaceAll(found -> Integer.toString(number(Integer.parseInt(found.group()))));
    }

    /** Returns a line for an error message, given its number in the parser. */
    String line(int parsed) {
        String text = at(parsed).text.strip().replaceAll("\\s{20,}", " ");
        return text.length() > MAX_QUOTED ? text.substring(0, MAX_QUOTED) + "..." : text;
    }

    private Line at(int parsed) {
        return lines.get(Math.min(parsed, lines.size()) - 1);
    }
}
