package io.raftd.files;

import io.raftd.text.InvalidInputException;
import io.raftd.text.TerminalText;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A small TOML parser for the configuration files of raftd and raftctl. It does not support dates
 * or arrays of tables, because no setting uses them.
 *
 * <p>A library would slow down every start of raftctl: tomlj takes 15 ms for two lines even from
 * the start-up cache, and over 100 ms without it.
 */
public final class TomlReader {
    private static final int MAX_DEPTH = 16;
    private static final int END = -1;

    private final String name;
    private final String text;
    private final List<Statement> statements = new ArrayList<>();
    private final Map<List<String>, Integer> headerLines = new HashMap<>();
    private int at;
    private int line = 1;

    /** A table's header or an assignment, with its full key and the offsets of its whole lines. */
    public record Statement(List<String> key, boolean isHeader, int start, int end) {}

    /** Reports a line that is not TOML. */
    public static final class SyntaxException extends InvalidInputException {
        private final int line;

        private SyntaxException(String name, int line, String problem, String next) {
            super(name + ":" + line + ": " + problem, next);
            this.line = line;
        }

        public int line() {
            return line;
        }
    }

    private TomlReader(String name, String text) {
        this.name = name;
        this.text = text;
    }

    /**
     * Parses the text and returns its top-level table. Lines must end with LF. Throws
     * InvalidInputException for the first error.
     */
    public static TomlValue parse(String name, String text) {
        return new TomlReader(name, text).document();
    }

    public static List<Statement> statements(String name, String text) {
        TomlReader reader = new TomlReader(name, text);
        reader.document();
        return reader.statements;
    }

    public static String textOf(Path file) {
        try (TextFile in = new TextFile(new FileInputStream(file.toFile()), file.toString())) {
            return in.readAll();
        } catch (IOException e) {
            // An exception from FileInputStream already names both the path and the reason.
            throw new InvalidInputException(
                    "cannot read " + FileProblem.reason(e), "check the path and its permissions");
        }
    }

    private TomlValue document() {
        TomlValue root = TomlValue.newTable(name, line);
        TomlValue table = root;
        List<String> header = List.of();
        for (skipLines(); peek() != END; skipLines()) {
            int start = text.lastIndexOf('\n', at) + 1;
            boolean isHeader = take("[");
            List<String> key = dottedKey();
            if (isHeader) {
                table = subtable(root, key);
                header = key;
                expect("]");
                noteHeader(key);
            } else {
                assignment(table, key, 0);
                key.addAll(0, header);
            }
            skipBlanks();
            if (peek() != '\n' && peek() != END) {
                throw error("unexpected text at the end of the line");
            }
            statements.add(new Statement(key, isHeader, start, Math.min(at + 1, text.length())));
        }
        return root;
    }

    private void noteHeader(List<String> key) {
        Integer earlier = headerLines.put(key, line);
        if (earlier != null) {
            throw new InvalidInputException(
                    origin("[" + String.join(".", key) + "]") + " is already at line " + earlier,
                    "move the settings under the first header, and remove the duplicate");
        }
    }

    private TomlValue subtable(TomlValue parent, List<String> path) {
        TomlValue table = parent;
        for (String key : path) {
            TomlValue child = table.get(key);
            if (child == null) {
                child = TomlValue.newTable(origin(key), line);
                table.table().put(key, child);
            } else if (child.content() != null) {
                throw alreadySet(origin(key), child);
            }
            table = child;
        }
        return table;
    }

    private void assignment(TomlValue parent, List<String> path, int depth) {
        TomlValue table = subtable(parent, path.subList(0, path.size() - 1));
        String key = path.getLast();
        expect("=");
        skipBlanks();
        String origin = origin(key);
        TomlValue earlier = table.table().put(key, value(origin, depth));
        if (earlier != null) {
            throw alreadySet(origin, earlier);
        }
    }

    private static InvalidInputException alreadySet(String origin, TomlValue earlier) {
        return new InvalidInputException(
                origin + " is already set at line " + earlier.line(), "remove one of the lines");
    }

    private List<String> dottedKey() {
        List<String> path = new ArrayList<>();
        do {
            if (path.size() == MAX_DEPTH) {
                throw error("the key is nested too deeply");
            }
            path.add(key());
        } while (take("."));
        return path;
    }

    private String key() {
        skipBlanks();
        String key = isQuote() ? string() : word("_-", "a key is missing");
        skipBlanks();
        return key;
    }

    private TomlValue value(String origin, int depth) {
        if (depth > MAX_DEPTH) {
            throw error("the value is nested too deeply");
        }
        if (take("{")) {
            TomlValue table = TomlValue.newTable(origin, line);
            for (boolean first = true; hasItem(first, "}"); first = false) {
                assignment(table, dottedKey(), depth + 1);
            }
            return table;
        }
        int start = at;
        int firstLine = line;
        Object content = take("[") ? array(origin, depth) : isQuote() ? string() : scalar();
        return new TomlValue(origin, firstLine, content, Map.of(), start, at);
    }

    private List<Object> array(String origin, int depth) {
        int firstLine = line;
        try {
            return items(origin, depth);
        } catch (SyntaxException e) {
            if (line > firstLine && (peek() == END || isAtStatement())) {
                throw new InvalidInputException(
                        origin + " has an unclosed list", "add ] after its last item");
            }
            throw e;
        }
    }

    /** Returns whether the current line looks like an assignment or a table's header. */
    private boolean isAtStatement() {
        String rest = text.substring(text.lastIndexOf('\n', at - 1) + 1);
        return rest.matches("(?s)[ \t]*([\\w.-]+( +=|=[\"'\\[])|\\[[\\w.]+]).*");
    }

    private List<Object> items(String origin, int depth) {
        List<Object> items = new ArrayList<>();
        while (hasItem(items.isEmpty(), "]")) {
            Object item = value(origin, depth + 1).content();
            if (item == null) {
                throw error("a list cannot contain a table");
            }
            items.add(item);
        }
        return items;
    }

    /** Moves to the next item of an array or inline table, or past the closing bracket. */
    private boolean hasItem(boolean first, String closing) {
        skipLines();
        if (!first && !take(",")) {
            expect(closing);
            return false;
        }
        skipLines();
        return !take(closing);
    }

    private Object scalar() {
        String word = word("_-+.:/~", "a value is missing");
        if (word.equals("true") || word.equals("false")) {
            return word.equals("true");
        }
        if (word.matches("(?i)true|yes|on|false|no|off")) {
            throw new SyntaxException(
                    name,
                    line,
                    "the value " + word + " is not valid TOML",
                    "write " + word.matches("(?i)true|yes|on") + " for a boolean setting, or \""
                            + word + "\" in quotes for a string");
        }
        if (word.matches("[+-]?0[\\d_].*")) {
            throw error("the value " + word + " needs quotes");
        }
        int radix = word.startsWith("0x")
                ? 16
                : word.startsWith("0o") ? 8 : word.startsWith("0b") ? 2 : 10;
        // An underscore may stand only between two digits. Any other one makes the number invalid.
        String digit = radix == 16 ? "\\p{XDigit}" : "\\d";
        String number = word.replaceAll("(?<=" + digit + ")_(?=" + digit + ")", "");
        if (number.matches("[+-]?\\d+(\\.\\d+|(\\.\\d+)?[eE][+-]?\\d+)")) {
            return Double.valueOf(number);
        }
        try {
            return Long.parseLong(number.substring(radix == 10 ? 0 : 2), radix);
        } catch (NumberFormatException e) {
            throw error("the value " + word + " needs quotes");
        }
    }

    private String word(String punctuation, String ifEmpty) {
        int start = at;
        while (peek() != END
                && (Character.isLetterOrDigit(peek()) || punctuation.indexOf(peek()) >= 0)) {
            at++;
        }
        if (at == start) {
            throw error(ifEmpty);
        }
        return text.substring(start, at);
    }

    private String string() {
        String quote = String.valueOf(next());
        boolean multiline = take(quote + quote);
        String closing = multiline ? quote.repeat(3) : quote;
        if (multiline && peek() == '\n') {
            next();
        }
        StringBuilder value = new StringBuilder();
        while (multiline && text.startsWith(closing + quote, at) || !take(closing)) {
            if (peek() == END || peek() == '\n' && !multiline) {
                throw error("a string is missing its closing quote");
            }
            char c = next();
            if (c != '\\' || quote.equals("'")) {
                value.append(c);
            } else if (multiline && isAtLineEnd()) {
                while (Character.isWhitespace(peek())) {
                    next();
                }
            } else {
                value.append(escape());
            }
        }
        return value.toString();
    }

    private boolean isAtLineEnd() {
        int end = at;
        while (text.startsWith(" ", end) || text.startsWith("\t", end)) {
            end++;
        }
        return text.startsWith("\n", end);
    }

    private String escape() {
        int simple = "btnfre\"\\".indexOf(peek());
        if (simple >= 0) {
            at++;
            return String.valueOf("\b\t\n\f\r\033\"\\".charAt(simple));
        }
        int digits = take("x") ? 2 : take("u") ? 4 : take("U") ? 8 : 0;
        int start = at;
        at = Math.min(at + digits, text.length());
        try {
            return Character.toString(Integer.parseInt(text, start, at, 16));
        } catch (IllegalArgumentException e) {
            throw error("a string has a stray backslash");
        }
    }

    /** Skips blanks and a comment, up to the end of the line. */
    private void skipBlanks() {
        while (peek() == ' ' || peek() == '\t') {
            at++;
        }
        if (peek() == '#') {
            int end = text.indexOf('\n', at);
            at = end < 0 ? text.length() : end;
        }
    }

    /** Also skips whitespace that TOML forbids, such as a form feed, because it changes nothing. */
    private void skipLines() {
        for (skipBlanks(); Character.isWhitespace(peek()); skipBlanks()) {
            next();
        }
    }

    private boolean isQuote() {
        return peek() == '"' || peek() == '\'';
    }

    private int peek() {
        return at < text.length() ? text.charAt(at) : END;
    }

    private char next() {
        char c = text.charAt(at++);
        line += c == '\n' ? 1 : 0;
        return c;
    }

    private boolean take(String token) {
        boolean found = text.startsWith(token, at);
        at += found ? token.length() : 0;
        return found;
    }

    private void expect(String token) {
        if (!take(token)) {
            throw error("'" + token + "' is missing");
        }
    }

    private String origin(String key) {
        return name + ":" + line + ": " + key;
    }

    private SyntaxException error(String problem) {
        int c = peek();
        if (c == '\u00a0') {
            return new SyntaxException(
                    name, line, "the line contains a no-break space", "type a plain space instead");
        }
        if (c >= '\u2018' && c <= '\u201f') {
            return new SyntaxException(
                    name, line, "the line contains curly quotes", "type straight quotes instead");
        }
        if (c > 0x7f && (Character.isSpaceChar(c) || TerminalText.isControl(c))) {
            return new SyntaxException(
                    name,
                    line,
                    "the line contains the invisible character U+%04X".formatted(c),
                    "type the line again");
        }
        return new SyntaxException(
                name,
                line,
                problem,
                "write each setting as key = \"value\" or key = [\"a\", \"b\"]");
    }
}
