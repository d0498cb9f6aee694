package io.raftctl.reference;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import io.raftctl.cli.CommandSpecs;
import io.raftd.protocol.ErrorCode;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Generates the manual page raftctl(1) from the command definitions. */
final class RaftctlPage {
    /** The environment variables that raftctl reads, with their descriptions. */
    static final Map<String, String> VARIABLES = new TreeMap<>(Map.ofEntries(
            Map.entry("RAFTCTL_ENDPOINTS", "As `--endpoints`."),
            Map.entry("RAFTCTL_CLUSTER", "As `--cluster`."),
            Map.entry("RAFTCTL_OUTPUT", "As `--output`."),
            Map.entry("RAFTCTL_TIMEOUT", "As `--timeout`."),
            Map.entry("RAFTCTL_DIAL_TIMEOUT", "As `--dial-timeout`."),
            Map.entry("RAFTCTL_COLOR", "As `--color`."),
            Map.entry(
                    "RAFTCTL_JAVA_OPTS",
                    "More flags for the Java virtual machine. They win over those of raftctl."),
            Map.entry(
                    "NO_COLOR",
                    "If it is set and not empty, nothing is coloured unless `--color` says so."),
            Map.entry("XDG_STATE_HOME", "Where playgrounds live, see FILES."),
            Map.entry("JAVA_HOME", "The Java that is tried first; it must be 17 or newer.")));

    private RaftctlPage() {}

    static String page() {
        CommandSpec root = CommandSpecs.all();
        Roff page = new Roff("raftctl", 1, CommandPage.summary(root));
        page.section("SYNOPSIS").synopsis("raftctl [OPTIONS] VERB");
        page.section("DESCRIPTION")
                .paragraph("A command line for clusters of `raftd`(8), the nodes of a replicated "
                        + "key-value store. Any one node will do to begin with: raftctl learns the "
                        + "members from it, and follows the leader. Some verbs read the data "
                        + "directory of a node that is stopped instead.")
                .paragraph("Data goes to standard output, and nothing else does; messages, "
                        + "questions and errors go to standard error. Scripts take `-o json` or "
                        + "`-o jsonl`, and tell how it went by the exit status. An error is one "
                        + "JSON object then.");
        page.section("OPTIONS")
                .paragraph("Of every verb, before or behind it. An option beats the environment, "
                        + "which beats the default.");
        CommandPage.options(page, root.options().stream());
        page.section("VERBS");
        root.subcommands().values().forEach(verb -> verb(page, verb));
        exits(page);
        page.section("ENVIRONMENT");
        VARIABLES.forEach((name, text) -> page.item(Roff.bold(name), text));
        page.section("FILES")
                .item(
                        Roff.italic("$XDG_STATE_HOME/raftctl/playground"),
                        "The nodes of `raftctl playground`, unless `--dir` names another "
                                + "directory. Without XDG_STATE_HOME it is below ~/.local/state.");
        page.section("EXAMPLES").commands(CommandPage.examples(root));
        page.section("SEE ALSO").text("`raftd`(8), `raftd.toml`(5)");
        return page.toString();
    }

    private static void verb(Roff page, CommandLine line) {
        CommandSpec spec = line.getCommandSpec();
        if (spec.usageMessage().hidden()) {
            return;
        }
        page.subsection(spec.qualifiedName()).synopsis(CommandPage.synopsis(spec));
        page.description(CommandPage.description(spec));
        CommandPage.arguments(page, spec);
        CommandPage.options(page, spec.options().stream().filter(option -> !option.inherited()));
        List<String> examples = CommandPage.examples(spec);
        if (line.getSubcommands().isEmpty() && !examples.isEmpty()) {
            page.paragraph("Examples:").commands(examples);
        }
        line.getSubcommands().values().forEach(below -> verb(page, below));
    }

    private static void exits(Roff page) {
        page.section("EXIT STATUS");
        Map<Integer, List<ErrorCode>> byExit = Arrays.stream(ErrorCode.values())
                .collect(groupingBy(ErrorCode::exit, TreeMap::new, toList()));
        byExit.forEach((exit, codes) -> page.item(
                Roff.bold(String.valueOf(exit)),
                codes.stream()
                        .map(code -> code.meaning() + " (" + code.name() + ")")
                        .collect(joining("; or ", "", "."))));
        page.item(Roff.bold("143"), "terminated.");
        page.paragraph("The names are what `-o json` calls the errors.");
    }
}
