package io.raftctl.cli.output;

/**
 * The ANSI colour of a word in text output. Colour only adds emphasis, so the word must be clear
 * without colour.
 */
public enum Tone {
    PLAIN(""),
    GOOD("\033[32m"),
    WARNING("\033[33m"),
    BAD("\033[31m");

    private static final String END = "\033[0m";

    private final String begin;

    Tone(String begin) {
        this.begin = begin;
    }

    /** Returns the text in this colour. */
    public String of(String text) {
        return this == PLAIN ? text : begin + text + END;
    }
}
