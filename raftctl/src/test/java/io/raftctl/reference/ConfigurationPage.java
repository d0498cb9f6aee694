package io.raftctl.reference;

import io.raftd.config.DaemonFacts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Generates the manual page raftd.toml(5) from the daemon's list of settings. */
final class ConfigurationPage {
    /** A complete configuration file for the EXAMPLES section. */
    static final List<String> EXAMPLE = List.of(
            "id = \"n1\"",
            "listen = \"10.0.0.1:7001\"",
            "insecure = true          # nothing is encrypted",
            "data = \"/var/lib/raftd\"",
            "bootstrap = [",
            "    \"n1=10.0.0.1:7001\",",
            "    \"n2=10.0.0.2:7001\",",
            "    \"n3=10.0.0.3:7001\",",
            "]",
            "election-timeout = \"2s\"",
            "snapshot-entries = 500000",
            "log-format = \"json\"");

    private ConfigurationPage() {}

    static String page() {
        Roff page = new Roff("raftd.toml", 5, "the configuration file of raftd");
        page.section("DESCRIPTION")
                .paragraph("`raftd`(8) reads this file only if you name it with `--config`. The"
                        + " format is TOML, with one key per line. Each key under KEYS is"
                        + " named after a command-line option of raftd: for example,"
                        + " `listen` stands for `--listen`. Both the options and the"
                        + " environment variable RAFTD_LOG_LEVEL override the file. A path"
                        + " is relative to the file's directory. If a"
                        + " key is unknown or a value is invalid, raftd reports the line"
                        + " and exits with status 2.")
                .paragraph("`raftd check --config FILE` checks the file without starting a "
                        + "node. On SIGHUP, a running node reloads `log-level`, `leader-priority`, "
                        + "`zone`, the access rules and its TLS files.");
        page.section("KEYS");
        for (DaemonFacts.Key key : DaemonFacts.keys()) {
            page.item(
                    Roff.bold(key.name()) + " = " + form(key.parameter()),
                    (key.description().replaceFirst("[.]?$", ". ") + defaultAndBounds(key))
                            .strip());
        }
        page.section("ACCESS RULES")
                .paragraph("The following two settings need TLS. They cannot be given on"
                        + " the command line. NAME is the common name of a certificate,"
                        + " its whole subject, or an alternative name such as"
                        + " DNS:web.example.com or spiffe://example.com/web.")
                .item(
                        Roff.bold("deny") + " = [\"NAME\", ...]",
                        "The node refuses connections that use one of these certificates.")
                .item(
                        Roff.bold("[roles]"),
                        "A role determines what a client may do. A certificate from"
                                + " `raftctl tls` already contains a role. This table"
                                + " assigns roles to other certificates. Put the table last"
                                + " in the file. An example of a line is \"NAME\" ="
                                + " \"reader\". The roles are monitor (the default),"
                                + " reader, writer and admin.");
        addBackups(page);
        page.section("UNITS")
                .paragraph("A duration is a number with the unit "
                        + listed(DaemonFacts.timeUnits())
                        + ". Examples are \"1500ms\", \"1.5s\" and \"1h30m\". A size is a number "
                        + "with the unit "
                        + listed(DaemonFacts.sizeUnits())
                        + ", such as \"64MiB\". A size without a unit is in bytes and needs no "
                        + "quotes.");
        page.section("EXAMPLES").verbatim(EXAMPLE);
        page.section("SEE ALSO").text("`raftd`(8), `raftctl`(1)");
        return page.toString();
    }

    private static void addBackups(Roff page) {
        page.section("BACKUPS")
                .paragraph("Put the table `[backup]` after all top-level settings. The command"
                        + " `raftctl snapshot save --config FILE` makes a backup with the"
                        + " settings in this table.")
                .item(
                        Roff.bold("dir") + " = " + form("DIR"),
                        "The directory that holds the backups.")
                .item(
                        Roff.bold("keep") + " = " + form("NUMBER"),
                        "How many good backups to keep. Default: 7.")
                .item(
                        Roff.bold("compress") + " = " + form(null),
                        "Whether to compress the backups with gzip. Default: false.")
                .item(
                        Roff.bold("interval") + " = " + form("DURATION"),
                        "How often you make backups. The cluster is degraded if the last good"
                                + " backup is older than twice this time. Default: 1d if `dir` is"
                                + " set.");
    }

    private static String form(@Nullable String parameter) {
        return parameter == null
                ? Roff.bold("true") + "|" + Roff.bold("false")
                : switch (parameter) {
                    case "DURATION",
                            "SIZE",
                            "FILE",
                            "DIR",
                            "NAME",
                            "HOST:PORT",
                            "LEVEL",
                            "MODE",
                            "VERSION",
                            "FORMAT" -> "\"" + Roff.placeholders(parameter) + "\"";
                    case "NUMBER", "COUNT" -> Roff.placeholders(parameter);
                    case "HOST:PORT,...", "ID=HOST:PORT,..." ->
                        "[\"" + Roff.placeholders(parameter.replace(",...", "")) + "\", ...]";
                    default ->
                        throw new IllegalStateException(
                                "add a case that gives the TOML type of " + parameter);
                };
    }

    private static String defaultAndBounds(DaemonFacts.Key key) {
        String fallback = key.fallback() == null
                ? key.parameter() == null ? "Default: false." : ""
                : "Default: " + key.fallback() + ".";
        String bounds = key.bounds() == null ? "" : " Range: " + key.bounds() + ".";
        boolean list = key.parameter() != null && key.parameter().endsWith(",...");
        return fallback
                + bounds
                + (list
                        ? "Instead of an array, you can give one" + " comma-separated string."
                        : "");
    }

    private static String listed(List<String> units) {
        int last = units.size() - 1;
        return "`" + String.join("`, `", units.subList(0, last)) + "` or `" + units.get(last) + "`";
    }
}
