package io.raftd.config;

import io.raftd.text.InvalidInputException;
import io.raftd.text.Spelling;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Parses the command line of raftd. There is one flag for each {@link Setting}, and one subcommand,
 * {@code check}.
 */
public final class Flags {
    private static final String CHECK = "check";
    private static final String CONFIG = "--config";
    static final String DETACH = "--detach";
    private static final String[] EXAMPLES = {
        "",
        "Examples:",
        "  raftd --id n1 --listen 127.0.0.1:7001 --data /var/lib/raftd \\",
        "        --bootstrap n1=127.0.0.1:7001,n2=127.0.0.1:7002,n3=127.0.0.1:7003",
        "  raftd --id n4 --listen 127.0.0.1:7004 --data n4 --join 127.0.0.1:7001",
        "  raftd --config /etc/raftd.toml",
        "  raftd --config /etc/raftd.toml --detach --pid-file raftd.pid",
        "  raftd check --config /etc/raftd.toml"
    };

    private final CommandLine line;

    /**
     * A parsed command line.
     *
     * @param text the help or version text to print instead of running the node, or null
     */
    public record Invocation(
            @Nullable String text,
            boolean check,
            boolean detach,
            Map<Setting, String> flags,
            @Nullable Path config) {}

    public Flags(String version) {
        CommandSpec check =
                spec(version, "Check the configuration, directory, port, clock and disk.");
        CommandSpec raftd = spec(version, "Run one node of a Raft cluster.")
                .name("raftd")
                .addSubcommand(CHECK, check);
        line = new CommandLine(raftd).setExpandAtFiles(false);
    }

    private static CommandSpec spec(String version, String description) {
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
                                + " keys are the names of these options. Options and "
                                + SettingValues.LOG_LEVEL_VARIABLE + " override the file.")
                        .build())
                .addOption(OptionSpec.builder(DETACH)
                        .arity("0")
                        .type(boolean.class)
                        .description("Run the node in the background. Return when it is ready, or"
                                + " fail with its message and exit code.")
                        .build());
        for (Setting setting : Setting.values()) {
            spec.addOption(option(setting));
        }
        spec.usageMessage()
                .description(description)
                .abbreviateSynopsis(true)
                .sortOptions(false)
                .longOptionsMaxWidth(28)
                .optionListHeading("%nOptions:%n")
                .commandListHeading("%nCommands:%n")
                .footer(EXAMPLES);
        return spec;
    }

    private static OptionSpec option(Setting setting) {
        String fallback = setting.fallback() == null ? "" : " Default: " + setting.fallback();
        OptionSpec.Builder option =
                OptionSpec.builder(setting.flag()).description(setting.description() + fallback);
        return setting.parameter() == null
                ? option.type(boolean.class)
                        .arity(setting.fallback() == null ? "0" : "0..1")
                        .paramLabel("BOOLEAN")
                        .build()
                : option.type(String.class).paramLabel(setting.parameter()).build();
    }

    CommandSpec spec() {
        return line.getCommandSpec();
    }

    /** Parses the arguments. Throws ExitException if a flag is unknown or lacks its value. */
    public Invocation parse(String[] args) {
        ParseResult parsed;
        try {
            parsed = line.parseArgs(args);
        } catch (ParameterException e) {
            throw explain(e);
        }
        boolean check = parsed.hasSubcommand();
        ParseResult own = check ? parsed.subcommand() : parsed;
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
                check,
                value(parsed, DETACH) != null,
                flags,
                config == null ? null : file(config));
    }

    /**
     * Returns the value of a flag. The flag may come before or after the subcommand {@code check}.
     */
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
        if (e instanceof UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty()) {
            return unknown(unmatched.getUnmatched().get(0));
        }
        if (e instanceof MissingParameterException missing
                && missing.getMissing().get(0) instanceof OptionSpec option) {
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
                flag + " is given twice", "give it once, with commas between the items of a list");
    }

    private static ExitException unknown(String argument) {
        boolean isOption = argument.startsWith("-");
        String word = isOption ? argument.split("=", 2)[0] : argument;
        String problem = (isOption ? "no option '" : "unexpected argument '") + word + "'";
        if (word.endsWith(".toml")) {
            return ExitException.usage(problem, CONFIG + " " + word);
        }
        if (List.of("-d", "--daemon", "--daemonize", "--background").contains(word)) {
            return ExitException.usage(problem, DETACH);
        }
        Setting setting = Setting.similarTo(word);
        String similar = setting != null
                ? setting.flag()
                : Spelling.closest(word, List.of(CHECK, CONFIG, DETACH, "--help", "--version"));
        if (similar != null && !similar.equals(word)) {
            return ExitException.usage(problem, similar);
        }
        return ExitException.usage(
                problem,
                isOption ? "raftd --help" : "raftd --help, or raftctl --help to manage a cluster");
    }

    private static Path file(String name) {
        try {
            return name.equals("-") ? ConfigFile.STDIN : FileNames.parse(name);
        } catch (InvalidInputException e) {
            throw ExitException.usage(e.at(CONFIG));
        }
    }
}
