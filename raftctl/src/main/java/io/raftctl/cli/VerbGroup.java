package io.raftctl.cli;

import java.util.List;

/** A command with commands below it. They are made one by one, when addressed. */
public interface VerbGroup {
    /** The names below this one, in the order of the help. */
    List<String> names();

    /** True when {@link #create} knows the name: a listed one, or one from before a renaming. */
    default boolean has(String name) {
        return names().contains(name);
    }

    /** A new command of that name. */
    Verb create(String name);
}
