package io.raftctl.cli;

import java.util.List;

/**
 * A command with subcommands, such as {@code kv}. Subcommands are created on demand, to keep
 * start-up fast.
 */
public interface VerbGroup {
    /** Returns the names of the subcommands, in the order in which the help lists them. */
    List<String> names();

    /** Returns whether {@link #create} accepts the name, which may be an unlisted alias. */
    default boolean has(String name) {
        return names().contains(name);
    }

    /** Creates the subcommand with this name. */
    Verb create(String name);
}
