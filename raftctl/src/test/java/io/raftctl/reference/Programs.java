package io.raftctl.reference;

import io.raftctl.cli.CommandSpecs;
import io.raftctl.reference.Program.Verb;
import io.raftd.config.DaemonFacts;
import io.raftd.names.EventType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;

/**
 * Describes raftctl and raftd for the generators of shell completion scripts. Also defines what a
 * shell suggests for each kind of value.
 */
final class Programs {
    /** The shells that have completion scripts. */
    static final List<String> SHELLS = List.of("bash", "zsh", "fish");

    /** The placeholders for which a shell can suggest nothing, such as numbers and new names. */
    private static final Set<String> OPAQUE = Set.of(
            "LEASE",
            "ADDR",
            "CLUSTER-ID",
            "COUNT",
            "DURATION",
            "HOST,...",
            "HOST:PORT",
            "HOST:PORT,...",
            "ID=ADDR,...",
            "ID=HOST:PORT",
            "INDEX",
            "PID",
            "KEY",
            "LOCK",
            "KEY VALUE",
            "N",
            "NAME",
            "NUMBER",
            "PERCENT",
            "PORT",
            "PREFIX",
            "REVISION",
            "SIZE",
            "TIME",
            "USER",
            "ROLE",
            "END",
            "VALUE",
            "ID=HOST:PORT,...");

    private Programs() {}

    static Program raftctl() {
        Program program =
                Program.of(CommandSpecs.all(), 1, CommandSpecs.conditions(), Programs::ofRaftctl);
        Verb help = verb(program, "help");
        List<Verb> topics = new ArrayList<>();
        program.root().verbs().forEach(verb -> topics.add(topic(help.path(), verb)));
        topics.add(leaf("help exit-codes", "List the exit codes for scripts"));
        topics.add(leaf("help recovery", "Find the command that repairs a symptom"));
        return program.with(new Verb(help.path(), help.summary(), help.flags(), List.of(), topics));
    }

    static Program raftd() {
        return Program.of(DaemonFacts.command(), 8, List.of(), Programs::ofRaftd);
    }

    private static Verb verb(Program program, String path) {
        return program.verbs()
                .filter(verb -> verb.path().equals(path))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Copies a subcommand for use as a topic of {@code raftctl help}. Omits options and arguments.
     */
    private static Verb topic(String above, Verb verb) {
        String path = above + " " + verb.name();
        return new Verb(
                path,
                verb.summary(),
                List.of(),
                List.of(),
                verb.verbs().stream().map(below -> topic(path, below)).toList());
    }

    private static Verb leaf(String path, String summary) {
        return new Verb(path, summary, List.of(), List.of(), List.of());
    }

    private static ValueCompletion ofRaftctl(String path, ArgSpec arg) {
        String label = arg.paramLabel();
        return switch (path + " " + label) {
            case "member add ID", "snapshot restore ID", "kv cas OLD" -> ValueCompletion.UNKNOWN;
            case "snapshot diff A", "snapshot diff B" -> ValueCompletion.FILES;
            case "member promote ID" -> ValueCompletion.LEARNERS;
            case "member demote ID", "leader transfer ID" -> ValueCompletion.VOTERS;
            default ->
                switch (label) {
                    case "TYPE,..." -> ValueCompletion.words(EventType.words());
                    case "ID", "GROUP", "OLD", "NEW" ->
                        path.startsWith("playground ")
                                ? ValueCompletion.NODES
                                : ValueCompletion.MEMBERS;
                    case "DIR" -> ValueCompletion.DIRECTORIES;
                    case "DIR|FILE|HOST:PORT", "CMD" -> ValueCompletion.FILES;
                    case "CONTEXT" -> ValueCompletion.CONTEXTS;
                    case "COND" -> ValueCompletion.CONDITIONS;
                    case "COMMAND" -> ValueCompletion.UNKNOWN;
                    case "ACCESS" -> ValueCompletion.words(List.of("read", "write", "readwrite"));
                    case "SHELL" -> ValueCompletion.words(SHELLS);
                    default -> common(path, arg);
                };
        };
    }

    private static ValueCompletion ofRaftd(String path, ArgSpec arg) {
        return switch (arg.paramLabel()) {
            case "LEVEL" -> ValueCompletion.words(DaemonFacts.logLevels());
            case "FORMAT" -> ValueCompletion.words(DaemonFacts.logFormats());
            case "VERSION" -> ValueCompletion.words(List.of("1.2", "1.3"));
            case "MODE" -> ValueCompletion.words(List.of("required", "optional"));
            case "BOOLEAN" -> ValueCompletion.words(List.of("true", "false"));
            default -> common(path, arg);
        };
    }

    private static ValueCompletion common(String path, ArgSpec arg) {
        Class<?> type = arg.auxiliaryTypes()[0];
        if (type.isEnum()) {
            return ValueCompletion.of(type);
        }
        String label = arg.paramLabel();
        if (label.equals("DIR")) {
            return ValueCompletion.DIRECTORIES;
        }
        if (Stream.of("FILE", "FILE.toml", "PLAN", "FORMAT|PLAN", "SURVEY")
                .anyMatch(label::equals)) {
            return ValueCompletion.FILES;
        }
        if (!OPAQUE.contains(label)) {
            throw new IllegalStateException(
                    "'%s' takes %s: define the shell completion of that argument in %s"
                            .formatted(path, label, Programs.class.getSimpleName()));
        }
        return ValueCompletion.UNKNOWN;
    }
}
