package io.raftctl.reference;

import io.raftctl.cli.CommandExit;
import io.raftctl.cli.CommandSpecs;
import io.raftctl.cli.HelpText;
import io.raftd.protocol.ErrorCode;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Generates the manual page raftctl(1) from the command definitions. */
final class RaftctlPage {
    /** The environment variables that raftctl reads, with their descriptions. */
    static final Map<String, String> VARIABLES = new TreeMap<>(Map.ofEntries(
            Map.entry(
                    "RAFTCTL_ENDPOINTS",
                    "The default for `--endpoints`. If you set neither the variable nor"
                            + " the option, raftctl uses the current context. Without a context,"
                            + " it uses the node on this machine. If there is no such node, it"
                            + " uses 127.0.0.1:7001 to 7003, which are the ports of `raftctl"
                            + " playground`."),
            Map.entry("RAFTCTL_CONTEXT", "The context to use instead of the current one."),
            Map.entry("RAFTCTL_CONFIG", "The file with your contexts (see FILES)."),
            Map.entry(
                    "RAFTCTL_NODE_FILES",
                    "A colon-separated list of files. raftctl reads these files to find"
                            + " the address of a node on this machine. The default is"
                            + " /run/raftd/raftctl.toml:/etc/raftd/raftd.toml."),
            Map.entry("RAFTCTL_CLUSTER", "The default for `--cluster`."),
            Map.entry("RAFTCTL_TLS", "The default for `--tls`."),
            Map.entry(
                    "XDG_CONFIG_HOME",
                    "The base directory of your contexts and default certificate (see FILES)."
                            + " The default is ~/.config."),
            Map.entry("RAFTCTL_CACERT", "The default for `--cacert`, unless RAFTCTL_TLS is set."),
            Map.entry("RAFTCTL_CERT", "The certificate to use with RAFTCTL_CACERT."),
            Map.entry("RAFTCTL_KEY_FILE", "The private key to use with RAFTCTL_CACERT."),
            Map.entry("RAFTCTL_USER", "The default for `--user`."),
            Map.entry("RAFTCTL_PASSWORD", "The password of that user, instead of a prompt."),
            Map.entry(
                    "RAFTCTL_PASSWORD_FILE",
                    "The default for `--password-file`, unless RAFTCTL_PASSWORD is set."),
            Map.entry(
                    "RAFTCTL_NEW_PASSWORD",
                    "The password that raftctl user add and raftctl user passwd set."),
            Map.entry(
                    "RAFTCTL_LOCK",
                    "raftctl lock, elect and once set this variable for CMD."
                            + " It holds the name of the lock."),
            Map.entry(
                    "RAFTCTL_LOCK_TOKEN",
                    "raftctl lock, elect and once set this variable for"
                            + " CMD. It holds a number that is higher for each new"
                            + " holder of the lock."),
            Map.entry(
                    "RAFTCTL_LOCK_FENCE",
                    "raftctl lock, elect and once set this variable for"
                            + " CMD. If CMD runs raftctl to write a key, the variable makes that"
                            + " write fail once the lock is lost."),
            Map.entry(
                    "RAFTCTL_LOCK_PLACES",
                    "raftctl lock, elect and once set this variable for CMD. It holds the addresses"
                            + " and the context of the lock's cluster, so that the fence also"
                            + " applies to a cluster that replaces it."),
            Map.entry(
                    "RAFTCTL_JOB",
                    "raftctl sets this variable when it runs a CMD. raftctl later uses the"
                            + " variable to find and stop CMD's processes."),
            Map.entry(
                    "RAFTCTL_EVENT",
                    "raftctl kv watch sets this variable for CMD. It holds"
                            + " the kind of change: put, delete or resync."),
            Map.entry(
                    "RAFTCTL_EVENTS",
                    "raftctl kv watch sets this variable for CMD. It holds"
                            + " the number of changes that this run of CMD covers (see"
                            + " `--settle`)."),
            Map.entry(
                    "RAFTCTL_KEY",
                    "raftctl kv watch sets this variable for CMD. It holds the"
                            + " key that changed."),
            Map.entry(
                    "RAFTCTL_REVISION",
                    "raftctl kv watch sets this variable for CMD. It holds"
                            + " the revision of the change."),
            Map.entry("RAFTCTL_OUTPUT", "The default for `--output`."),
            Map.entry("RAFTCTL_TIMEOUT", "The default for `--timeout`."),
            Map.entry("RAFTCTL_DIAL_TIMEOUT", "The default for `--dial-timeout`."),
            Map.entry("RAFTCTL_COLOR", "The default for `--color`."),
            Map.entry(
                    "RAFTCTL_JAVA_OPTS",
                    "Extra flags for the Java virtual machine. They override raftctl's "
                            + "own flags."),
            Map.entry(
                    "NO_COLOR",
                    "Any value that is not empty turns colours off. The option"
                            + " `--color=always` turns them on anyway."),
            Map.entry(
                    "XDG_STATE_HOME",
                    "The base directory of the playground and the shell's history. The "
                            + "default is ~/.local/state."),
            Map.entry(
                    "JAVA_HOME",
                    "The Java installation to use. If the variable is unset or names a"
                            + " version older than Java 25, the newest installed Java is"
                            + " used.")));

    private RaftctlPage() {}

    static String page() {
        CommandSpec root = CommandSpecs.all();
        Roff page = new Roff("raftctl", 1, CommandPage.summary(root));
        page.section("SYNOPSIS").synopsis("raftctl COMMAND [OPTIONS]");
        page.section("DESCRIPTION")
                .paragraph("raftctl manages a cluster of `raftd`(8) nodes, which serve a"
                        + " replicated key-value store. You only need to give the address"
                        + " of one node. raftctl learns the other members from that node"
                        + " and finds the leader. Some commands can also read the data"
                        + " directory of a stopped node.")
                .paragraph("Results go to standard output. Questions, progress and errors go "
                        + "to standard error. In a script, use `-o json` or `-o jsonl` and "
                        + "check the exit status. With these formats, an error is one JSON "
                        + "object.");
        page.paragraph("Many commands of etcdctl, Consul and kubectl work too, such as `get`,"
                        + " `members` and `endpoint status`. Some commands of those tools, such as"
                        + " `get nodes`, could mean more than one thing here. raftctl does not run"
                        + " an ambiguous command. It prints an error that suggests a raftctl"
                        + " command.")
                .paragraph("If the nodes run with `--autopilot`, the cluster adds a joining node,"
                        + " replaces a lost disk, stores a new address and rebuilds a damaged log"
                        + " by itself. Without the autopilot, use `member add`, `member replace`,"
                        + " `member update` and `log rebuild`.")
                .paragraph("When something is broken, start with `raftctl doctor` or `raftctl "
                        + "help recovery`.");
        page.section("OPTIONS")
                .paragraph("These options work with every command. You can put them"
                        + " before or after the command. An option overrides its environment"
                        + " variable.");
        CommandPage.options(page, root.options().stream());
        page.paragraph("For `wait` and `playground up`, the default of `--timeout` is 60s"
                + " instead of 5s, and for `restart` it is 5m."
                + " Commands that wait for a node to catch up have no time"
                + " limit by default.");
        page.section("VERBS");
        root.subcommands().values().forEach(verb -> verb(page, verb));
        exits(page);
        page.section("ENVIRONMENT");
        VARIABLES.forEach((name, text) -> page.item(Roff.bold(name), text));
        page.section("FILES")
                .item(
                        Roff.italic("$XDG_CONFIG_HOME/raftctl/config.toml"),
                        "Your contexts, unless RAFTCTL_CONFIG is set.")
                .item(
                        Roff.italic("$XDG_CONFIG_HOME/raftctl/tls"),
                        "The directory with your certificate, unless `--tls` or"
                                + " RAFTCTL_TLS is set.")
                .item(
                        Roff.italic("$XDG_STATE_HOME/raftctl/history"),
                        "The lines that you have typed in `raftctl shell`.")
                .item(
                        Roff.italic("$XDG_STATE_HOME/raftctl/playground"),
                        "The data of `raftctl playground`, unless `--dir` names another "
                                + "directory.");
        page.section("EXAMPLES").commands(HelpText.examples(root));
        page.section("SEE ALSO").text("`raftd`(8), `raftd.toml`(5)");
        return page.toString();
    }

    private static void verb(Roff page, CommandLine line) {
        CommandSpec spec = line.getCommandSpec();
        if (spec.usageMessage().hidden()) {
            return;
        }
        page.subsection(spec.qualifiedName()).synopsis(HelpText.synopsis(spec));
        page.paragraph(HelpText.summary(spec) + ".").description(HelpText.details(spec));
        CommandPage.arguments(page, spec);
        CommandPage.options(page, HelpText.ownOptions(spec));
        List<String> examples = HelpText.examples(spec);
        if (line.getSubcommands().isEmpty() && !examples.isEmpty()) {
            page.paragraph("Examples:").commands(examples);
        }
        line.getSubcommands().values().forEach(below -> verb(page, below));
    }

    private static void exits(Roff page) {
        page.section("EXIT STATUS");
        Arrays.stream(ErrorCode.values())
                .sorted(Comparator.comparingInt(ErrorCode::exit))
                .forEach(code -> page.item(
                        Roff.bold(String.valueOf(code.exit())),
                        code.meaning() + " (" + code.name() + ")."));
        page.item(Roff.bold("143"), "terminated by SIGTERM.");
        page.paragraph("`lock`, `elect` and `once` exit with CMD's own code, or with:");
        for (CommandExit code : CommandExit.values()) {
            page.item(Roff.bold(String.valueOf(code.exit())), code.meaning() + " (" + code + ").");
        }
        page.paragraph("The names in parentheses appear in the `error` field of a JSON "
                + "error. A command also exits with code 10 if it made its change but "
                + "cannot print the result.");
    }
}
