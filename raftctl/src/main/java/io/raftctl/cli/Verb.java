package io.raftctl.cli;

import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftd.client.ClusterClient;
import io.raftd.text.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/**
 * A command of raftctl, called a verb. A verb passes its {@link Effect} and its help to the
 * constructor, declares its options as fields, and implements {@link #run}. It uses no annotations,
 * because reading those takes longer than running a typical verb.
 *
 * <p>A verb with subcommands extends {@link VerbGroup}. Each instance serves one command line.
 */
public abstract class Verb {
    private static final String PROMPT = "$ ";

    /** Declares the options and parameters. The help lists them in the order of the calls. */
    protected final Syntax syntax = new Syntax();

    private final Effect effect;
    private final String help;
    private @Nullable Globals globals;
    private @Nullable ClusterClient client;
    private int exit;

    /**
     * Creates a verb. The first line of {@code help} is its summary, and lines that start with
     * {@code $} are examples. The others are the description, in which a line that ends with a full
     * stop ends a paragraph, and an indented line stays as it is.
     */
    protected Verb(Effect effect, String help) {
        this.effect = effect;
        this.help = help;
    }

    /** Does the work. An error is thrown as a {@link Failure}. */
    protected abstract void run() throws IOException;

    /**
     * Adjusts picocli's model, for example to redefine a global option. This is called after the
     * global options are inherited, and before parsing.
     */
    protected void adapt(CommandSpec spec) {}

    /** Returns whether only programs call the verb. Lists of verbs then omit it. */
    protected boolean isHidden() {
        return false;
    }

    /**
     * Returns whether the verb may run for days. Such a verb must outlive an upgrade of the files
     * that it was started from.
     */
    protected boolean waitsLong() {
        return false;
    }

    /** Returns whether advice to run the verb repeats a typed line, with all of its options. */
    protected boolean isSuggestedAsTyped() {
        return false;
    }

    /** Returns the user's command that this verb runs. */
    protected List<String> userCommand() {
        return List.of();
    }

    /**
     * Returns whether the verb, with its present arguments, uses the terminal other than through
     * its {@link Console}. A user's command does, because it inherits the streams of the process.
     */
    protected boolean needsTerminal() {
        return !userCommand().isEmpty();
    }

    /** Returns what the user has probably meant by too many arguments, or nothing. */
    protected List<Step> insteadOf(List<String> arguments) {
        return List.of();
    }

    /** Called before an error is reported, also if the verb's command line is invalid. */
    protected void failed(Failure failure) {}

    /**
     * Returns the global options of the command line. Do not call this method from a constructor,
     * because the options are not set yet.
     */
    protected final Globals globals() {
        return Objects.requireNonNull(globals, "the command line has not been parsed yet");
    }

    /** Returns a client of the user's cluster, which is closed when the verb ends. */
    protected final ClusterClient client() {
        if (client == null) {
            client = globals().clients().create();
        }
        return client;
    }

    /** Prints a result that is one line of text, or these members of a JSON object. */
    protected final void print(String line, Consumer<Json> members) {
        globals().output().print(line, members);
    }

    protected final void print(Document result) {
        globals().output().print(result);
    }

    /** Sets the exit code of a verb that ends without an error message. The default is 0. */
    protected final void exitWith(int code) {
        exit = code;
    }

    /** Returns the verb that picocli's model describes. */
    static Verb of(CommandSpec spec) {
        return (Verb) spec.userObject();
    }

    /** Returns the subcommand that the first words of a line name, or this verb. */
    Verb named(List<String> words) {
        return this;
    }

    final Effect effect() {
        return effect;
    }

    /** Gives this verb the global options of its command line, and returns the verb. */
    final Verb with(Globals globals) {
        this.globals = globals;
        if (effect.writesKeys()) {
            globals.fence().declareOption(syntax);
        }
        return this;
    }

    /** Builds picocli's model of this verb. */
    final CommandSpec toSpec() {
        List<String> description = new ArrayList<>();
        List<String> examples = new ArrayList<>();
        for (String line : help.strip().split("\n", -1)) {
            if (line.startsWith(PROMPT)) {
                examples.add(line.substring(PROMPT.length()));
            } else {
                description.add(line);
            }
        }
        CommandSpec spec = CommandSpec.wrapWithoutInspection(this);
        spec.usageMessage()
                .description(description.toArray(new String[0]))
                .footer(examples.toArray(new String[0]))
                .hidden(isHidden());
        syntax.addTo(spec);
        return spec;
    }

    /** Checks the arguments as the effect demands, runs the verb, and returns its exit code. */
    final int execute() throws IOException {
        // A user's command may change any of the keys that it is told about.
        boolean changes = effect.changes() || !userCommand().isEmpty();
        Invocation.Listener listener = globals().invocation().listener();
        if (listener != null) {
            listener.starting(changes, needsTerminal());
        }
        if (changes) {
            syntax.checkGuards();
        }
        try {
            run();
            return exit;
        } finally {
            if (client != null) {
                client.close();
            }
            globals().clearProgress();
        }
    }
}
