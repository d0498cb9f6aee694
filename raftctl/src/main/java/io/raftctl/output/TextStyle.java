package io.raftctl.output;

/** How text for people looks. */
public record TextStyle(boolean wide, boolean headers, boolean color) {}
