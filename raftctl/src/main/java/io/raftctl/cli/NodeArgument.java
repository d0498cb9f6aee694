package io.raftctl.cli;

import io.raftd.text.Step;

import org.jspecify.annotations.Nullable;

/**
 * The command-line argument that names the node on which a subcommand works. The user may type
 * either {@code n2} or {@code --node n2}.
 */
public final class NodeArgument {
    private final Option<String> parameter;
    private final Option<String> option;

    /**
     * Declares the positional parameter and the option {@code --node}. The help text shows
     * {@code fallback} as the default.
     */
    public NodeArgument(Syntax syntax, String fallback) {
        this(syntax, fallback, "");
    }

    /** Works like {@link #NodeArgument(Syntax, String)}, and adds {@code more} to the help text. */
    public NodeArgument(Syntax syntax, String fallback, String more) {
        parameter =
                syntax.text("ID", "id or address of the node (default: " + fallback + ")" + more);
        option = SharedOptions.node(syntax, "same as the ID argument");
    }

    /** Returns the positional parameter unchecked, or null if there is none or also a --node. */
    public @Nullable String typed() {
        return option.get() == null ? parameter.get() : null;
    }

    /** Drops the positional parameter, which has turned out to be something else. */
    public void forget() {
        parameter.set(null);
    }

    /** Returns the node's id or address, or null if the user named no node. */
    public @Nullable String name() {
        if (parameter.get() == null) {
            return option.get();
        }
        if (parameter.get().startsWith("/") || parameter.get().startsWith(".")) {
            throw Failure.usage("'" + parameter.get() + "' is a path, not a node")
                    .withNext(
                            Step.of("specify a node, such as n1"),
                            Step.note("to read a stopped node, use --data-dir DIR"),
                            Step.note("to write a backup, use")
                                    .command("snapshot", "save", "FILE"));
        }
        if (option.get() != null && !option.get().equals(parameter.get())) {
            throw Failure.usage("two different nodes were specified: '" + parameter.get()
                            + "' and '" + option.get() + "'")
                    .withNext("name only one");
        }
        return parameter.get();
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
