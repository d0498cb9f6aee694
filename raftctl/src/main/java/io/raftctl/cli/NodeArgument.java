package io.raftctl.cli;

import io.raftd.text.Step;

import org.jspecify.annotations.Nullable;

/**
 * The command-line argument that names the node on which a subcommand works. The user may type
 * either {@code n2} or {@code --node n2}.
 */
public final class NodeArgument {
    private @Nullable String parameter;
    private @Nullable String option;

    /**
     * Declares the positional parameter and the option {@code --node}. The help text shows
     * {@code fallback} as the default.
     */
    public void describe(Syntax syntax, String fallback) {
        describe(syntax, fallback, "");
    }

    /** Works like {@link #describe(Syntax, String)}, and adds {@code more} to the help text. */
    public void describe(Syntax syntax, String fallback, String more) {
        syntax.optionalParameter("ID")
                .about("id or address of the node (default: " + fallback + ")" + more)
                .takes(String.class, value -> parameter = value);
        SharedOptions.node(syntax)
                .about("another way to give ID")
                .takes(String.class, value -> option = value);
    }

    /** Returns the positional parameter unchecked, or null if there is none or also a --node. */
    public @Nullable String typed() {
        return option == null ? parameter : null;
    }

    /** Drops the positional parameter, which has turned out to be something else. */
    public void forget() {
        parameter = null;
    }

    /** Returns the node's id or address, or null if the user named no node. */
    public @Nullable String name() {
        if (parameter == null) {
            return option;
        }
        if (parameter.startsWith("/") || parameter.startsWith(".")) {
            throw Failure.usage("'" + parameter + "' is a path, not a node")
                    .withNext(
                            Step.of("name a node, such as n1"),
                            Step.note("to read a stopped node, use --data-dir DIR"),
                            Step.note("to write a backup, use")
                                    .command("snapshot", "save", "FILE"));
        }
        if (option != null && !option.equals(parameter)) {
            throw Failure.usage("two nodes are named: '" + parameter + "' and '" + option + "'")
                    .withNext("name only one");
        }
        return parameter;
    }

    /**
     * Fails if the user named a node. Call this method if the user gave {@code otherOption}, and
     * that option cannot be combined with a node.
     */
    public void checkAbsent(String otherOption) {
        String name = name();
        if (name != null) {
            throw Failure.usage(otherOption + " cannot be used with node '" + name + "'")
                    .withNext("omit one of them");
        }
    }
}
