package io.raftctl.shell;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Splits a line of the raftctl shell into words. Quotes, backslashes and comments work as in POSIX
 * sh.
 *
 * <p>Nothing is expanded, so {@code $ * ? ~} are ordinary characters. An unquoted sh operator, such
 * as {@code |}, is a syntax error.
 */
final class WordSplitter {
    private static final String OPERATORS = "|&;<>()";
    private static final String ESCAPED_IN_DOUBLE = "$`\"\\";

    private final String text;
    private final List<String> words = new ArrayList<>();
    private final StringBuilder word = new StringBuilder();
    private boolean inWord;
    private int wordStart;
    private char open;
    private boolean comment;
    private @Nullable SyntaxProblem error;

    private WordSplitter(String text) {
        this.text = text;
    }

    /**
     * A syntax error in a line.
     *
     * @param at the index of the error in the text
     * @param next how to correct the line
     * @param missing what the line lacks, such as "quote". Empty if further input cannot fix the
     *     error.
     */
    record SyntaxProblem(int at, String message, String next, String missing) {
        boolean isIncomplete() {
            return !missing.isEmpty();
        }
    }

    /**
     * The result of splitting a text.
     *
     * @param words the words, with quotes removed
     * @param inWord whether the text ends inside its last word
     * @param lastStart the index at which the last word starts; valid only if {@code inWord} is
     *     true
     * @param open the quote character that is still open at the end, or 0
     * @param comment whether the text ends inside a comment
     */
    record Split(
            List<String> words,
            boolean inWord,
            int lastStart,
            char open,
            boolean comment,
            @Nullable SyntaxProblem error) {}

    static Split split(String text) {
        return new WordSplitter(text).split();
    }

    private Split split() {
        int i = 0;
        while (i < text.length()) {
            i = next(i);
        }
        boolean endsInWord = inWord;
        end();
        return new Split(List.copyOf(words), endsInWord, wordStart, open, comment, error);
    }

    /**
     * Consumes the character, quoted string or comment at index {@code i}, and returns the index
     * after it.
     */
    private int next(int i) {
        char c = text.charAt(i);
        return switch (c) {
            case ' ', '\t', '\n' -> {
                end();
                yield i + 1;
            }
            case '\\' -> backslash(i);
            case '\'' -> singleQuoted(i);
            case '"' -> doubleQuoted(i);
            default -> {
                if (c == '#' && !inWord) {
                    int end = text.indexOf('\n', i);
                    comment = end < 0;
                    yield comment ? text.length() : end;
                }
                if (OPERATORS.indexOf(c) >= 0) {
                    error(
                            i,
                            "'" + c + "' is not supported in raftctl shell",
                            "put it in quotes if it is part of a key or a value",
                            "");
                }
                append(i, c);
                yield i + 1;
            }
        };
    }

    private int backslash(int i) {
        if (i + 1 == text.length()) {
            error(
                    i,
                    "nothing follows the \\",
                    "remove it, or continue the command on the next line",
                    "more");
            return i + 1;
        }
        if (text.charAt(i + 1) != '\n') {
            append(i, text.charAt(i + 1));
        }
        return i + 2;
    }

    private int singleQuoted(int i) {
        begin(i);
        int end = text.indexOf('\'', i + 1);
        if (end < 0) {
            return unclosed(i, text.substring(i + 1));
        }
        word.append(text, i + 1, end);
        return end + 1;
    }

    private int doubleQuoted(int i) {
        begin(i);
        StringBuilder quoted = new StringBuilder();
        for (int at = i + 1; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c == '"') {
                word.append(quoted);
                return at + 1;
            }
            char next = at + 1 < text.length() ? text.charAt(at + 1) : 0;
            if (c == '\\' && next == '\n') {
                at++;
            } else if (c == '\\' && next != 0 && ESCAPED_IN_DOUBLE.indexOf(next) >= 0) {
                quoted.append(next);
                at++;
            } else {
                quoted.append(c);
            }
        }
        return unclosed(i, quoted.toString());
    }

    private int unclosed(int i, String rest) {
        word.append(rest);
        open = text.charAt(i);
        error(i, "the opening " + open + " is not closed", "add the closing " + open, "quote");
        return text.length();
    }

    private void append(int i, char c) {
        begin(i);
        word.append(c);
    }

    private void begin(int i) {
        if (!inWord) {
            inWord = true;
            wordStart = i;
        }
    }

    private void end() {
        if (inWord) {
            words.add(word.toString());
            word.setLength(0);
            inWord = false;
        }
    }

    /** Records a syntax error. Only the first error is kept. */
    private void error(int at, String message, String next, String missing) {
        if (error == null) {
            error = new SyntaxProblem(at, message, next, missing);
        }
    }

    /**
     * Quotes a word so that {@link #split} turns the result back into the original word.
     *
     * @param quote the quote character to use, or 0 to use backslashes only
     * @param whole whether to add the closing quote
     */
    static String quoted(String word, char quote, boolean whole) {
        String close = whole && quote != 0 ? String.valueOf(quote) : "";
        if (quote == '\'') {
            return "'" + word.replace("'", "'\\''") + close;
        }
        String escaped = quote == '"' ? ESCAPED_IN_DOUBLE : OPERATORS + " \t\\'\"";
        StringBuilder text = new StringBuilder(quote == 0 ? "" : String.valueOf(quote));
        for (int i = 0; i < word.length(); i++) {
            char c = word.charAt(i);
            if (escaped.indexOf(c) >= 0 || c == '#' && i == 0 && quote == 0) {
                text.append('\\');
            }
            text.append(c);
        }
        return (word.isEmpty() && quote == 0 && whole ? "''" : text) + close;
    }
}
