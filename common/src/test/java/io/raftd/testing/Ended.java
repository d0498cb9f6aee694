package io.raftd.testing;

/** The exit code and the output of a {@link Subprocess}. */
public record Ended(int exit, String out, String err) {}
