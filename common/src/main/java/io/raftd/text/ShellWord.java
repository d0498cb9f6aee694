package io.raftd.text;

/** Quotes an argument of a command that a message advises the user to type. */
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
