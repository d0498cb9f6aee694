package io.raftd.text;

/**
 * Quotes values for a shell. Error messages use this class when they suggest a command, so that the
 * user can paste the command.
 */
public final class ShellWord {
    private ShellWord() {}

    /** Returns the value as one word of a POSIX shell. Adds quotes only if they are needed. */
    public static String of(Object value) {
        String word = value.toString();
        return word.matches("[\\p{L}\\p{N}_./:@%+=,-]+")
                ? word
                : "'" + word.replace("'", "'\\''") + "'";
    }
}
