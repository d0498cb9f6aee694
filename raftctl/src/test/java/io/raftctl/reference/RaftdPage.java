package io.raftctl.reference;

import io.raftd.DaemonFacts;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Model.CommandSpec;

/** Generates the manual page raftd(8) from the daemon's options and exit codes. */
final class RaftdPage {
    private RaftdPage() {}

    static String page() {
        CommandSpec root = DaemonFacts.command();
        Roff page = new Roff("raftd", 8, CommandPage.summary(root));
        page.section("SYNOPSIS")
                .synopsis("raftd --id NAME --listen HOST:PORT --data DIR "
                        + "--bootstrap ID=HOST:PORT,... [OPTIONS]")
                .synopsis("raftd --id NAME --listen HOST:PORT --data DIR "
                        + "--join HOST:PORT,... [OPTIONS]")
                .synopsis("raftd --config FILE.toml [OPTIONS]")
                .synopsis("raftd check --config FILE.toml [OPTIONS]");
        description(page);
        page.section("OPTIONS")
                .paragraph("Every option except `--config`, `--help` and `--version` is also a"
                        + " key in `raftd.toml`(5). An option overrides the file.");
        CommandPage.options(page, root.options().stream());
        operation(page);
        page.section("EXIT STATUS")
                .paragraph("After exit status 2, 64, 65, 66 or 68, a restart does not help"
                        + " until you fix the cause. See `raftctl help recovery`.");
        for (DaemonFacts.Exit exit : DaemonFacts.exits()) {
            page.item(Roff.bold(String.valueOf(exit.number())), exit.meaning() + ".");
        }
        environment(page);
        page.section("EXAMPLES").commands(CommandPage.examples(root));
        page.section("SEE ALSO").text("`raftctl`(1), `raftd.toml`(5)");
        return page.toString();
    }

    private static void description(Roff page) {
        page.section("DESCRIPTION")
                .paragraph("Each raftd process is one node, with one port and one data "
                        + "directory. The nodes of a cluster use Raft to replicate a durable,"
                        + " linearizable key-value store. Use `raftctl`(1) to access and "
                        + "manage it.")
                .paragraph("A new cluster forms when all nodes in the `--bootstrap` list have "
                        + "reached each other. A node started with `--join` waits until you "
                        + "run `raftctl member add` or `raftctl member replace`. Once a data "
                        + "directory belongs to a cluster, neither option can move it to "
                        + "another cluster.")
                .paragraph("`raftd check` tests whether a node could start with the given "
                        + "options. It checks the configuration, the directory, the port, the"
                        + " clock and the disk. If it finds a problem, it exits with the same"
                        + " status as a real start would.");
    }

    private static void operation(Roff page) {
        page.section("OPERATION")
                .paragraph("A node is ready when it has recovered its log and bound its port. "
                        + "The cluster may not have a leader yet. The node then writes this "
                        + "line to standard output and to the `--ready-file`:")
                .verbatim(List.of(
                        "raftd ready id=ID listen=HOST:PORT state=STATE cluster=UUID version=V"))
                .paragraph("STATE is `forming` while a new cluster forms, `waiting` until"
                        + " a joining node is added, and `member` once the node belongs"
                        + " to a cluster. Log messages go to standard error. raftd writes"
                        + " the `--pid-file` as soon as it has locked the data directory,"
                        + " so you can stop a node that is still starting.");
        page.section("SIGNALS")
                .item(
                        Roff.bold("SIGTERM") + ", " + Roff.bold("SIGINT"),
                        "The node hands leadership over, finishes acknowledged work, and "
                                + "stops within five seconds. A second signal stops it at once.")
                .item(
                        Roff.bold("SIGHUP"),
                        "The node reloads the log level, its TLS files, and the access"
                                + " rules in its configuration file. Other settings need a"
                                + " restart.")
                .item(
                        Roff.bold("SIGKILL"),
                        "The node stops at once. No acknowledged write is lost.");
    }

    private static void environment(Roff page) {
        page.section("ENVIRONMENT");
        DaemonFacts.variables()
                .forEach(name -> page.item(
                        Roff.bold(name),
                        "The default for `--" + option(name) + "`. It overrides the file."));
        page.item(
                        Roff.bold("RAFTD_JAVA_OPTS"),
                        "Extra flags for the Java virtual machine. These flags and those in"
                                + " JAVA_TOOL_OPTIONS override raftd's own. For example, `-Xmx2g` "
                                + "raises the heap from 512 MiB, and `-XX:+UseZGC` replaces the "
                                + "serial collector.")
                .item(
                        Roff.bold("RAFTD_BUILD"),
                        "If you run raftd from a source checkout that is not built yet,"
                                + " its start script compiles the project first. When standard"
                                + " error is not a terminal, the script fails instead. Set this"
                                + " variable to 1 to build in that case too.")
                .item(
                        Roff.bold("JAVA_HOME"),
                        "The Java installation to use. If it is unset or older than 17, the"
                                + " newest installed Java is used.")
                .item(
                        Roff.bold("LC_ALL") + ", " + Roff.bold("LANG"),
                        "Ignored. File names are always UTF-8, and messages are always "
                                + "English.");
        files(page);
    }

    private static void files(Roff page) {
        page.section("FILES")
                .paragraph("DIR is the data directory. At each start, raftd makes it "
                        + "accessible only to its owner. A new directory must be empty, "
                        + "except for `lost+found`.")
                .paragraph("Use local disks only. A network file system can lose file locks. "
                        + "Two processes could then use the same directory and vote as the "
                        + "same node.")
                .paragraph("When its disk is full, a node refuses writes but still serves "
                        + "reads. On ext4 and XFS, it reserves space for the writes in "
                        + "progress. Copy-on-write file systems such as btrfs and ZFS cannot "
                        + "reserve space, so the node refuses writes when only 4 MiB are "
                        + "left. If other programs use up that space too, the node exits with"
                        + " 69.")
                .item(
                        Roff.italic("DIR/lock") + ", " + Roff.italic("DIR/.raftd"),
                        "Both files are locked while the node runs. This keeps a second "
                                + "process out, even if one of the files is deleted.")
                .item(Roff.italic("DIR/identity"), "The ids of the cluster, the node and the disk.")
                .item(Roff.italic("DIR/hardstate"), "Two copies of the current term and vote.")
                .item(
                        Roff.italic("DIR/commit"),
                        "A recent commit index. It speeds up the start, but the node can "
                                + "start without it.")
                .item(
                        Roff.italic("DIR/log/"),
                        "The Raft log. Each file is named after its first index.")
                .item(
                        Roff.italic("DIR/snapshots/"),
                        "The snapshots. Each is named after the index and term of its last "
                                + "entry.");
    }

    private static String option(String variable) {
        return variable.replaceFirst("^RAFTD_", "").toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
