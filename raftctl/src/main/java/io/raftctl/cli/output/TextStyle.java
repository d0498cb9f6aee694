package io.raftctl.cli.output;

/** The settings for text output: whether to show the wide columns, the headers and colours. */
public record TextStyle(boolean wide, boolean headers, boolean color) {}
