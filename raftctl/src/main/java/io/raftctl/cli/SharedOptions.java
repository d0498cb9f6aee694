package io.raftctl.cli;

import java.nio.file.Path;
import java.time.Duration;

/**
 * Declares the options that several verbs have, so that one idea has one spelling. A verb adds its
 * own description. {@link ForeignCommands} knows the other spellings.
 */
public final class SharedOptions {
    private SharedOptions() {}

    /** Which node to work on. {@link NodeArgument} also takes it as an argument. */
    public static Option<String> node(Syntax syntax, String about) {
        return syntax.text("--node ID", about);
    }

    /** How many of the newest rows to show. */
    public static Option<Integer> last(Syntax syntax, String about) {
        return syntax.option("--last N", Integer.class, SharedOptions::count, about);
    }

    private static int count(String text) {
        int count = OptionValues.smallInteger(text);
        if (count < 1) {
            throw Failure.usage("--last must be at least 1, not " + count).withNext("--last 10");
        }
        return count;
    }

    /** To keep showing. */
    public static Flag follow(Syntax syntax, String about) {
        return syntax.flag("--follow", about);
    }

    /** Works like {@link #follow(Syntax, String)}, for a verb whose help lists a second name. */
    public static Flag follow(Syntax syntax, String alias, String about) {
        return syntax.flag("--follow " + alias, about);
    }

    /** How often to show. */
    public static Option<Duration> interval(Syntax syntax, String about) {
        return syntax.duration("--interval DURATION", about);
    }

    /** Works like {@link #interval(Syntax, String)}, for a verb whose help lists a second name. */
    public static Option<Duration> interval(Syntax syntax, String alias, String about) {
        return syntax.duration("--interval " + alias + " DURATION", about);
    }

    public static Option<Path> dataDirectory(Syntax syntax) {
        return dataDirectory(syntax, "data directory of a stopped node");
    }

    public static Option<Path> dataDirectory(Syntax syntax, String about) {
        return syntax.path("--data-dir DIR", about).offline();
    }

    /** A node's configuration file. */
    public static Option<Path> config(Syntax syntax, String about) {
        return syntax.path("--config FILE.toml", about);
    }

    public static Flag dryRun(Syntax syntax) {
        return dryRun(syntax, "show the plan and change nothing");
    }

    public static Flag dryRun(Syntax syntax, String about) {
        return syntax.flag("--dry-run", about);
    }

    /** How long a {@link Job} may go without progress. */
    public static Value<Duration> stallTimeout(Syntax syntax, String about) {
        return syntax.duration("--stall-timeout DURATION", about).orElse(Job.STALL_TIMEOUT);
    }

    /** Declares the {@link #stallTimeout} of a verb that transfers a snapshot. */
    public static Value<Duration> transferStall(Syntax syntax) {
        return stallTimeout(syntax, """
                fail after this long without progress (default 30s); the total time is unlimited
                unless you pass --timeout
                """);
    }

    /** Declares the {@link #stallTimeout} of a verb that adds members. */
    public static Value<Duration> joinStall(Syntax syntax) {
        return stallTimeout(
                syntax, "give up if a new member makes no progress for this long (default 30s)");
    }

    /** Overrides the check of passwords, and no other. */
    public static Flag insecure(Syntax syntax) {
        return syntax.flag(
                "--insecure",
                "allow copying password-protected keys to a cluster that has no authentication");
    }
}
