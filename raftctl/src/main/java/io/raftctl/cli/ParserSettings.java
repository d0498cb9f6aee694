package io.raftctl.cli;

import picocli.CommandLine.Model.CommandSpec;

/**
 * Implemented by a command that adjusts its parser, for example to redefine a global option or to
 * accept negative numbers.
 */
public interface ParserSettings {
    /**
     * Adjusts the parser. This is called after the global options are inherited and before parsing.
     */
    void adapt(CommandSpec spec);
}
