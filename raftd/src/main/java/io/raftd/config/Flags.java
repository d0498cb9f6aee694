package io.raftd.config;

import io.raftd.text.InvalidInputException;
import io.raftd.units.Quantities;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Parses the command line of raftd. There is one flag for each {@link Setting}. Each verb accepts
 * all of them, so that one line of options can start, check and stop a node.
 */
public final class Flags {
    static final String CONFIG = "--config";
    static final String DETACH = "--detach";
    private static final String TIMEOUT = "--timeout";
    private static final String FORCE = "--force";
    private static final String PID = "--pid";
    private static final String OUTPUT = "--output";
    private static final String DEFAULT_TIMEOUT = "60s";
    private static final String FIRST_START = """

            A new node needs a name, an address, a data directory and the list of all
            nodes. This starts a cluster of three on one machine:

              nodes=n1=127.0.0.1:7001,n2=127.0.0.1:7002,n3=127.0.0.1:7003
              for i in 1 2 3; do
                raftd start --id n$i --listen 127.0.0.1:700$i --data n$i --bootstrap $nodes
              done
              raftctl wait healthy

            To add a node later, use --join instead of --bootstrap. To accept connections
            from other machines, add --tls or --insecure. Without a command such as start,
            the node runs in the foreground.

            A node stores its settings and its Java options. To start it again, pass
            only --data, and any options that should change.
            """;
    private static final String[] EXAMPLES = {
        "",
        "Examples:",
        "  raftd start --id n1 --listen 127.0.0.1:7001 --data n1 \\",
        "        --bootstrap n1=127.0.0.1:7001,n2=127.0.0.1:7002,n3=127.0.0.1:7003",
        "  raftd start --id n4 --listen 127.0.0.1:7004 --data n4 --join 127.0.0.1:7001",
        "  raftd restart --data n4 --log-level debug",
        "  raftd status --data n4",
        "  raftd stop --data n4",
        "  raftd --config /etc/raftd/raftd.toml",
        "  raftd check --config /etc/raftd/raftd.toml"
    };

    /** What to do with the node. */
    public enum Verb {
        /** The command line has no verb. */
        RUN("Run one node of a Raft cluster."),
        START("Start the node in the background, unless it is already running."),
        STOP("Stop the node that uses a data directory, and wait until it has exited."),
        RESTART("Check the options, stop the node if it is running, and start it with them."),
        STATUS("Report whether the node is running. Exit with code 0 if it is, or 3 if not."),
        RELOAD("Make a running node reread its configuration and TLS files."),
        CHECK("Check the configuration, directory, port, clock and disk.");

        private final String description;

        Verb(String description) {
            this.description = description;
        }

        /** Returns whether it works on a node that runs, and so needs only the directory. */
        public boolean isForRunningNode() {
            return this == STOP || this == STATUS || this == RELOAD;
        }

        /** Returns whether it puts a node in the background. */
        public boolean starts() {
            return this == START || this == RESTART;
        }

        private boolean stops() {
            return this == STOP || this == RESTART;
        }

        /** Returns the word that stands for it on the command line. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final CommandLine line;

    /**
     * A parsed command line.
     *
     * @param text the help or version text to print instead of running the node, or null
     * @param timeout how long a stop or a reload may take
     * @param pid the process that {@code reload} is for, or null
     * @param json whether the answer is wanted in JSON
     */
    public record Invocation(
            @Nullable String text,
            Verb verb,
            boolean detach,
            Map<Setting, String> flags,
            @Nullable Path config,
            Duration timeout,
            boolean force,
            @Nullable Long pid,
            boolean json) {
        /** Returns the arguments that repeat this command, without the node's settings. */
        public List<String> verbWords() {
            List<String> words = new ArrayList<>();
            if (verb != Verb.RUN) {
                words.add(verb.word());
            } else if (detach) {
                words.add(DETACH);
            }
            if (verb.stops()) {
                words.add(TIMEOUT + "=" + timeout.toMillis() + "ms");
            }
            if (force) {
                words.add(FORCE);
            }
            if (json) {
                words.add(OUTPUT + "=json");
            }
            return words;
        }
    }

    public Flags(String version) {
        CommandSpec raftd = spec(version, Verb.RUN).name("raftd");
        raftd.usageMessage()
                .customSynopsis("raftd [COMMAND] [OPTIONS]")
                .description(Verb.RUN.description, FIRST_START.stripTrailing());
        for (Verb verb : EnumSet.range(Verb.START, Verb.CHECK)) {
            raftd.addSubcommand(verb.word(), spec(version, verb));
        }
        line = new CommandLine(raftd)
                .setExpandAtFiles(false)
                // Otherwise -heartbeat would be -h followed by more letters.
                .setPosixClusteredShortOptionsAllowed(false)
                .setAllowSubcommandsAsOptionParameters(true);
    }

    /**
     * Parses the arguments of a running node. It may be of another release, so unknown options are
     * skipped. That is the second attempt, because it also skips the other spellings of an option.
     */
    public Invocation parseRunning(String[] args) {
        try {
            return parse(args);
        } catch (ExitException unknownOption) {
            line.setUnmatchedArgumentsAllowed(true);
            return parse(args);
        }
    }

    private static CommandSpec spec(String version, Verb verb) {
        CommandSpec spec = CommandSpec.create()
                .version("raftd " + version)
                .addOption(OptionSpec.builder("-h", "--help")
                        .usageHelp(true)
                        .arity("0")
                        .type(boolean.class)
                        .description("Show this help.")
                        .build())
                .addOption(OptionSpec.builder("-V", "--version")
                        .versionHelp(true)
                        .arity("0")
                        .type(boolean.class)
                        .description("Print the version.")
                        .build())
                .addOption(OptionSpec.builder(CONFIG)
                        .paramLabel("FILE.toml")
                        .type(String.class)
                        .description("Read settings from a TOML file. "
                                + "If FILE is '-', it is read from stdin. The file's"
                                + " keys are the names of these options. Relative paths start at"
                                + " the file's directory. Command-line options and "
                                + SettingValues.LOG_LEVEL_VARIABLE + " override the file.")
                        .build())
                .addOption(OptionSpec.builder(DETACH)
                        .hidden(verb.starts() || verb.isForRunningNode())
                        .arity("0")
                        .type(boolean.class)
                        .description("Like `raftd start`, but fail if the node is already running.")
                        .build());
        for (Setting setting : Setting.values()) {
            spec.addOption(option(setting)
                    .hidden(verb.isForRunningNode() && setting != Setting.DATA)
                    .build());
        }
        addOwnOptions(spec, verb);
        spec.usageMessage()
                .description(verb.description)
                .abbreviateSynopsis(true)
                .sortOptions(false)
                .longOptionsMaxWidth(28)
                .commandListHeading("%nCommands:%n")
                .footer(EXAMPLES)
                .sectionKeys(List.of(
                        UsageMessageSpec.SECTION_KEY_SYNOPSIS_HEADING,
                        UsageMessageSpec.SECTION_KEY_SYNOPSIS,
                        UsageMessageSpec.SECTION_KEY_DESCRIPTION,
                        UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING,
                        UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                        UsageMessageSpec.SECTION_KEY_OPTION_LIST,
                        UsageMessageSpec.SECTION_KEY_FOOTER))
                .sectionMap()
                .put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, OptionGroup::render);
        return spec;
    }

    /** Adds the options that only some verbs have. */
    private static void addOwnOptions(CommandSpec spec, Verb verb) {
        if (verb.starts() || verb.isForRunningNode()) {
            spec.addOption(OptionSpec.builder("-o", OUTPUT)
                    .paramLabel("FORMAT")
                    .type(String.class)
                    .description("The output format: text or json. Default: text")
                    .build());
        }
        if (verb.stops()) {
            spec.addOption(OptionSpec.builder(FORCE)
                    .arity("0")
                    .type(boolean.class)
                    .description("Stop the node even if its data exists only in memory.")
                    .build());
        }
        if (verb == Verb.RELOAD) {
            spec.addOption(OptionSpec.builder(PID)
                    .paramLabel("PID")
                    .type(String.class)
                    .description("Reload the node with this process id, such as systemd's"
                            + " $MAINPID.")
                    .build());
        }
        if (verb.stops() || verb == Verb.RELOAD) {
            spec.addOption(OptionSpec.builder(TIMEOUT)
                    .paramLabel("DURATION")
                    .type(String.class)
                    .description(
                            "Fail if the node has not " + (verb.stops() ? "exited" : "reloaded")
                                    + " within this time. Default: " + DEFAULT_TIMEOUT)
                    .build());
        }
    }

    private static OptionSpec.Builder option(Setting setting) {
        String fallback = setting.fallback() == null ? "" : " Default: " + setting.fallback();
        OptionSpec.Builder option =
                OptionSpec.builder(setting.flag()).description(setting.description() + fallback);
        if (setting.parameter() != null) {
            return option.type(String.class).paramLabel(setting.parameter());
        }
        // Without an arity, a switch takes a value only after an equals sign.
        option.type(boolean.class).paramLabel("BOOLEAN");
        return setting.fallback() == null ? option : option.arity("0..1");
    }

    CommandSpec spec() {
        return line.getCommandSpec();
    }

    /** Parses the arguments. Throws ExitException if a flag is unknown or lacks its value. */
    public Invocation parse(String[] args) {
        ParseResult parsed;
        try {
            parsed = line.parseArgs(args);
        } catch (UnmatchedArgumentException e) {
            List<String> translated = UnknownWords.translate(List.of(args), e.getUnmatched());
            if (translated == null) {
                throw UnknownWords.explain(List.of(args), e.getUnmatched());
            }
            return parse(translated.toArray(String[]::new));
        } catch (ParameterException e) {
            throw explain(e);
        }
        ParseResult own = parsed.hasSubcommand() ? parsed.subcommand() : parsed;
        Verb verb = parsed.hasSubcommand()
                ? Verb.valueOf(own.commandSpec().name().toUpperCase(Locale.ROOT))
                : Verb.RUN;
        CommandLine command = own.commandSpec().commandLine();
        Map<Setting, String> flags = new EnumMap<>(Setting.class);
        for (Setting setting : Setting.values()) {
            String value = value(parsed, setting.flag());
            if (value != null) {
                flags.put(setting, value);
            }
        }
        String config = value(parsed, CONFIG);
        String text = null;
        if (parsed.isUsageHelpRequested() || own.isUsageHelpRequested()) {
            text = command.getUsageMessage();
        } else if (parsed.isVersionHelpRequested() || own.isVersionHelpRequested()) {
            text = String.join("\n", own.commandSpec().version()) + "\n";
        }
        return new Invocation(
                text,
                verb,
                verb.starts() || value(parsed, DETACH) != null,
                flags,
                config == null ? null : file(config),
                timeout(Objects.requireNonNullElse(value(parsed, TIMEOUT), DEFAULT_TIMEOUT)),
                value(parsed, FORCE) != null,
                pid(value(parsed, PID)),
                isJson(Objects.requireNonNullElse(value(parsed, OUTPUT), "text")));
    }

    private static boolean isJson(String format) {
        if (!format.equalsIgnoreCase("json") && !format.equalsIgnoreCase("text")) {
            throw ExitException.usage(
                    OUTPUT + ": '" + format + "' is not a supported format", "use text or json");
        }
        return format.equalsIgnoreCase("json");
    }

    /** Returns the value of a flag. The flag may come before or after the command. */
    private static @Nullable String value(ParseResult parsed, String flag) {
        String after = parsed.hasSubcommand() ? value(parsed.subcommand(), flag) : null;
        if (!parsed.hasMatchedOption(flag)) {
            return after;
        }
        if (after != null) {
            throw repeated(flag);
        }
        return String.valueOf(parsed.matchedOption(flag).<Object>getValue());
    }

    private static ExitException explain(ParameterException e) {
        if (e instanceof MissingParameterException missing
                && missing.getMissing().getFirst() instanceof OptionSpec option) {
            return ExitException.usage(
                    option.longestName() + " needs a value",
                    option.longestName() + " " + option.paramLabel());
        }
        if (e instanceof OverwrittenOptionException twice
                && twice.getOverwritten() instanceof OptionSpec option) {
            return repeated(option.longestName());
        }
        return ExitException.usage(String.valueOf(e.getMessage()), "raftd --help");
    }

    private static ExitException repeated(String flag) {
        return ExitException.usage(
                flag + " is given twice", "pass it once, with commas between the items of a list");
    }

    private static Duration timeout(String text) {
        try {
            return Quantities.duration(text);
        } catch (InvalidInputException e) {
            throw ExitException.usage(e.at(TIMEOUT));
        }
    }

    private static @Nullable Long pid(@Nullable String text) {
        if (text != null && !text.matches("[1-9]\\d{0,8}")) {
            throw ExitException.usage(
                    PID + ": '" + text + "' is not a valid process id",
                    "pass a number, or --data DIR");
        }
        return text == null ? null : Long.valueOf(text);
    }

    private static Path file(String name) {
        try {
            return name.equals("-") ? ConfigFile.STDIN : FileNames.parse(name);
        } catch (InvalidInputException e) {
            throw ExitException.usage(e.at(CONFIG));
        }
    }
}
