package io.raftctl.cli;

/**
 * A command of raftctl. It declares its syntax with method calls, because reading annotations takes
 * longer than running a typical verb.
 *
 * <p>A verb that can be run also implements {@code Callable<Integer>} and returns its exit code. A
 * verb with subcommands also implements {@link VerbGroup}.
 */
public interface Verb {
    /** Declares the help text, options and parameters. This is called once, before parsing. */
    void describe(Syntax syntax);
}
