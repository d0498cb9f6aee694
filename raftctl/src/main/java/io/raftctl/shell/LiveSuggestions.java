package io.raftctl.shell;

import java.util.List;

/**
 * Supplies values from the running cluster for tab completion. The lists are empty if the cluster
 * does not answer quickly.
 */
interface LiveSuggestions {
    /** Returns the ids of the members. */
    List<String> members();

    /** Returns a limited number of keys that start with the prefix. */
    List<String> keys(String prefix);

    /** Returns the names of held locks, up to a limit. */
    List<String> locks();

    /** Returns the names of the user's contexts (saved connection settings for clusters). */
    List<String> contexts();

    /** Returns the source for a line with these connection options. Fails if they are invalid. */
    LiveSuggestions at(List<String> options);
}
