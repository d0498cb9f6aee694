package io.raftctl.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A command with subcommands, such as {@code kv}. A subclass lists its subcommands in
 * {@link #find}, one per line.
 */
public abstract class VerbGroup extends Verb {
    /** Creates a group that does nothing by itself. */
    protected VerbGroup(String help) {
        super(Effect.NONE, help);
    }

    /** Creates a group that overrides {@link #run}, for a line that names no subcommand. */
    protected VerbGroup(Effect effect, String help) {
        super(effect, help);
    }

    @Override
    protected void run() {
        throw new IllegalStateException("a group with an effect must override run");
    }

    /**
     * Creates the subcommand whose name the user typed, or returns null. The help lists the
     * subcommands in the order in which this method tests their names.
     *
     * <p>This method is used instead of a map of constructor references. Such a map would slow down
     * every start by loading the classes of all subcommands.
     */
    protected abstract @Nullable Verb find(NameMatcher name);

    /** Returns the subcommand that runs if the user names none, or null if one must be named. */
    protected @Nullable String usual() {
        return null;
    }

    /** Returns the names of the subcommands, without aliases. */
    final List<String> names() {
        return List.copyOf(headings().keySet());
    }

    /** Maps the name of each subcommand to the heading under which the help lists it. */
    final Map<String, String> headings() {
        NameMatcher matchesNothing = new NameMatcher("");
        find(matchesNothing);
        return matchesNothing.listed;
    }

    @Override
    final Verb named(List<String> words) {
        Verb verb = words.isEmpty() ? null : find(new NameMatcher(words.getFirst()));
        if (verb == null && usual() != null) {
            return Objects.requireNonNull(find(new NameMatcher(usual())));
        }
        return verb == null ? this : verb.named(words.subList(1, words.size()));
    }

    /** Creates the subcommand with this name or alias, or returns null if there is none. */
    final @Nullable Verb create(String name) {
        Verb verb = find(new NameMatcher(name));
        return verb == null ? null : verb.with(globals());
    }

    /** Compares the word that the user typed with the names of subcommands. */
    protected static final class NameMatcher {
        private final String typed;
        private final Map<String, String> listed = new LinkedHashMap<>();
        private String heading = "Commands:";

        private NameMatcher(String typed) {
            this.typed = typed;
        }

        /** Sets the heading under which the help lists the following names. */
        public void heading(String text) {
            heading = text;
        }

        /** Returns whether the user typed this name, and records the name for the help. */
        public boolean is(String name) {
            listed.put(name, heading);
            return name.equals(typed);
        }
    }
}
