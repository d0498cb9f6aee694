package io.raftd.text;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Quotes values for a shell. Error messages use this class when they suggest a command, so that the
 * user can paste the command.
 */
public final class ShellWord {
    private ShellWord() {}

    /**
     * Returns the value as one word that means the same in sh, bash, zsh and fish. Adds quotes only
     * if they are needed. The word holds no control character, so a terminal shows it unchanged.
     */
    public static String of(Object value) {
        String word = value.toString();
        // zsh expands a leading =, and fish expands %self.
        if (word.matches("(?![=%])[\\p{L}\\p{N}_./:@%+=,-]+")) {
            return word;
        }
        int end = word.length();
        while (end > 0 && word.charAt(end - 1) == '\n') {
            end--;
        }
        String head = word.substring(0, end);
        // A command substitution drops the newlines at its end. fish refuses the only other form.
        String newlines = "$'\\n'".repeat(word.length() - end);
        return (TerminalText.escape(head).equals(head) ? quoted(head) : printed(head)) + newlines;
    }

    /** In fish, a backslash escapes even between single quotes. So it goes outside them. */
    private static String quoted(String text) {
        return "'" + text.replaceAll("['\\\\]", "'\\\\$0'") + "'";
    }

    private static String printed(String text) {
        StringBuilder format = new StringBuilder();
        text.codePoints().forEach(c -> {
            boolean option = c == '-' && format.isEmpty();
            if (option || TerminalText.isControl(c) || "'\"\\%!".indexOf(c) >= 0) {
                for (byte b : Character.toString(c).getBytes(UTF_8)) {
                    format.append(String.format("\\%03o", b));
                }
            } else {
                format.appendCodePoint(c);
            }
        });
        return "\"$(printf '" + format + "')\"";
    }
}
