package io.raftctl.cli;

import java.util.stream.Stream;

/**
 * Starts the declarations of the options that several verbs have, so that one idea has one
 * spelling. A verb adds its own description. {@link ForeignCommands} knows the other spellings.
 */
public final class SharedOptions {
    private SharedOptions() {}

    /** Which node to work on. {@link NodeArgument} also takes it as an argument. */
    public static Syntax.Option node(Syntax syntax) {
        return syntax.option("--node").label("ID");
    }

    /** How many of the newest rows to show. Parse it with {@link #count}. */
    public static Syntax.Option last(Syntax syntax) {
        return syntax.option("--last").label("N");
    }

    /** Parses the value of {@link #last}. */
    public static int count(String text) {
        int count = OptionValues.smallInteger(text);
        if (count < 1) {
            throw Failure.usage("--last must be at least 1, not " + count).withNext("--last 10");
        }
        return count;
    }

    /** To keep showing. {@code released} is the name that the verb's help has always listed. */
    public static Syntax.Option follow(Syntax syntax, String... released) {
        return syntax.option(names("--follow", released));
    }

    /** How often to show. {@code released} is as in {@link #follow}. */
    public static Syntax.Option interval(Syntax syntax, String... released) {
        return syntax.option(names("--interval", released)).label("DURATION");
    }

    public static Syntax.Option dataDirectory(Syntax syntax) {
        return syntax.option("--data-dir").label("DIR").about("data directory of a stopped node");
    }

    /** A node's configuration file. */
    public static Syntax.Option config(Syntax syntax) {
        return syntax.option("--config").label("FILE.toml");
    }

    public static Syntax.Option dryRun(Syntax syntax) {
        return syntax.option("--dry-run").about("show the plan and change nothing");
    }

    /** Overrides the check of passwords, and no other. */
    public static Syntax.Option insecure(Syntax syntax) {
        return syntax.option("--insecure")
                .about("copy keys that need a login to where they need none");
    }

    private static String[] names(String name, String... released) {
        return Stream.concat(Stream.of(name), Stream.of(released)).toArray(String[]::new);
    }
}
