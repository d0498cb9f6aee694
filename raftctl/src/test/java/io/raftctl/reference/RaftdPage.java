package io.raftctl.reference;

import io.raftd.config.DaemonFacts;
import io.raftd.config.OptionGroup;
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
                .synopsis("raftd [start] --id NAME --listen HOST:PORT --data DIR "
                        + "--bootstrap ID=HOST:PORT,... [OPTIONS]")
                .synopsis("raftd [start] --id NAME --listen HOST:PORT --data DIR "
                        + "--join HOST:PORT,... [OPTIONS]")
                .synopsis("raftd [start] --config FILE.toml [OPTIONS]")
                .synopsis("raftd stop --data DIR [--timeout DURATION]")
                .synopsis("raftd check --config FILE.toml [OPTIONS]");
        description(page);
        page.section("OPTIONS")
                .paragraph("Every option except `--config`, `--detach`, `--help` and"
                        + " `--version` is also a"
                        + " key in `raftd.toml`(5). An option on the command line overrides"
                        + " the key in that file.");
        for (OptionGroup group : OptionGroup.values()) {
            page.subsection(group.heading());
            CommandPage.options(page, group.options(root).stream());
        }
        operation(page);
        page.section("EXIT STATUS")
                .paragraph("After exit status 64, 65, 66 or 68, fix the cause before you"
                        + " restart the node, or it will fail again. See `raftctl help"
                        + " recovery`. The same holds for status 2, unless an address, a name"
                        + " or the right time was only late, as can happen at boot.");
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
                .paragraph("Each raftd process is one node, with one port and one data"
                        + " directory. The nodes of a cluster use Raft to replicate a"
                        + " durable, linearizable key-value store. Use `raftctl`(1) to"
                        + " access the store and manage the cluster.")
                .paragraph("A new cluster forms when all nodes in the `--bootstrap` list have"
                        + " reached each other. A node started with `--join` waits until"
                        + " you run `raftctl member add` or `raftctl member replace`, or"
                        + " until `--autopilot` adds it. Once"
                        + " a data directory belongs to a cluster, neither `--bootstrap`"
                        + " nor `--join` can move the directory to another cluster.")
                .paragraph("By default, the node runs in the foreground. `raftd start` runs it in"
                        + " the background, and succeeds if it already"
                        + " runs with the same id and"
                        + " address. `raftd stop` sends SIGTERM to the"
                        + " node that holds the data"
                        + " directory, and waits for its end, by default for 60 seconds. It"
                        + " succeeds if no node runs, and exits with"
                        + " status 64 if the node stays. It exits with status 2 if"
                        + " `--data` or `--config` leads to no node's data, but a running"
                        + " node was started with the same options. The message names that"
                        + " node's process, and the `--data` that stops it.")
                .paragraph("`raftd restart` takes the options of `raftd start`. It leaves the node"
                        + " running if they are invalid, or if the node was not started by"
                        + " `raftd start` and the same user.")
                .paragraph("Without `--data`, the `--config` of `stop`, `status` and `reload` means"
                        + " the node that was started with that file and without `--data`, even if"
                        + " the file has since been edited or deleted. If there is no such node,"
                        + " it means the directory that the file names. A supervisor can name the"
                        + " node with `raftd reload --pid PID`.")
                .paragraph("`raftd check` tests whether a node could start with the given "
                        + "options. It checks the configuration, the directory, the port, the"
                        + " clock and the disk. If it finds a problem, it exits with the same"
                        + " status as a real start would. It also tests the certificate of"
                        + " raftctl on this machine, and ignores `--detach`.");
    }

    private static void operation(Roff page) {
        page.section("OPERATION")
                .paragraph("A node is ready when it has recovered its log and bound its port. A"
                        + " node can be ready before the cluster has a leader. As soon as"
                        + " it is ready, the node writes this line to standard output and"
                        + " to the `--ready-file`:")
                .verbatim(List.of(
                        "raftd ready id=ID listen=HOST:PORT state=STATE cluster=UUID version=V"))
                .paragraph("STATE has one of three values. The value `forming` means that the"
                        + " node is creating a new cluster with the other `--bootstrap`"
                        + " nodes. The value `waiting` means that the node was started with"
                        + " `--join` and has not been added yet. The value `member` means"
                        + " that the node belongs to a cluster.")
                .paragraph(
                        "Log messages go to standard error or to the `--log-file`. With that file,"
                                + " standard error still gets the warnings of the start and the"
                                + " error that ends the node. If the disk is full,"
                                + " messages are dropped and counted.")
                .paragraph("`raftd start` returns when the node is ready."
                        + " If it is interrupted before, it stops the node."
                        + " What Java prints later, as in a crash, goes to the log file"
                        + " too, through a shell that ends with the node.")
                .paragraph("`raftd status` and `raftd reload` have the exit codes of the Linux"
                        + " Standard Base. `status` exits with 0 if the node runs, 3 if it"
                        + " does not, 1 if it has also left its `--pid-file`, and 4 if"
                        + " that is unknown. `reload` exits with 0 on success, 6 if the"
                        + " configuration or the TLS files are invalid, 7 if no node runs,"
                        + " 4 if it lacks the permission, 2 if its `--leader-priority`,"
                        + " `--zone`, `--log-level` or `--config` would have no effect, and 1"
                        + " otherwise.")
                .paragraph("The node writes the `--pid-file` before it is ready, as soon as it"
                        + " has locked the data directory. You can therefore stop a node that"
                        + " is still starting. It refuses the file of another"
                        + " running node. A device such as /dev/null"
                        + " is written to, and stays.");
        page.section("SIGNALS")
                .item(
                        Roff.bold("SIGTERM") + ", " + Roff.bold("SIGINT"),
                        "The node stops within five seconds, unless it must rewrite lost files."
                                + " If it is the leader, it first"
                                + " hands leadership to another node. Writes in progress"
                                + " get a short time to complete. A second signal stops the"
                                + " node at once.")
                .item(
                        Roff.bold("SIGHUP"),
                        "`raftd reload` sends this. The node reloads its TLS files. It also"
                                + " rereads the log level, the leader priority and"
                                + " the access rules (see `raftd.toml`(5)). To change any"
                                + " other setting, restart the node.")
                .item(
                        Roff.bold("SIGUSR1") + ", " + Roff.bold("SIGUSR2"),
                        "Ignored. A `--log-file` that was moved or deleted is created"
                                + " again without a signal.")
                .item(
                        Roff.bold("SIGKILL"),
                        "The node stops at once. No acknowledged write is lost.");
    }

    private static void environment(Roff page) {
        page.section("ENVIRONMENT");
        DaemonFacts.variables()
                .forEach(name -> page.item(
                        Roff.bold(name),
                        "The default for `--" + option(name) + "`. The variable overrides the"
                                + " configuration file."));
        page.item(
                        Roff.bold("RAFTD_SHARED_BY"),
                        "The number of nodes that divide this machine's memory among them.")
                .item(
                        Roff.bold("RAFTD_JAVA_OPTS"),
                        "Extra flags for the Java virtual machine. These flags and those in"
                                + " JAVA_TOOL_OPTIONS override the flags that raftd sets by"
                                + " default. The heap may take a quarter of the machine, but at"
                                + " least 512 MiB, or most of a container's memory limit."
                                + " `-Xmx2g` sets it to 2 GiB, and `-XX:+UseZGC` replaces the"
                                + " default garbage collector.")
                .item(
                        Roff.bold("JAVA_HOME"),
                        "The Java installation to use. If the variable is unset or names a"
                                + " version older than Java 25, raftd uses the Java runtime that"
                                + " came with its package. If there is no such runtime, raftd"
                                + " uses the newest installed Java.")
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
                        + "except for `lost+found`, `old-*` and `raftd.log`.")
                .paragraph("Use local disks only. A network file system can lose file locks. "
                        + "Two processes could then use the same directory and vote as the "
                        + "same node.")
                .paragraph("When its disk is full, a node refuses writes but still serves"
                        + " reads. On ext4 and XFS, the node reserves space in advance, so"
                        + " that writes in progress can complete. Copy-on-write file"
                        + " systems such as btrfs and ZFS cannot reserve space. On those"
                        + " file systems, the node refuses writes as soon as free space"
                        + " drops to 4 MiB. If other programs use up the last 4 MiB, the"
                        + " node exits with status 69.")
                .item(
                        Roff.italic("DIR/lock") + ", " + Roff.italic("DIR/.raftd"),
                        "Both files are locked while the node runs. The two locks keep a"
                                + " second process from using the directory, even if one of the"
                                + " files is deleted.")
                .item(
                        Roff.italic("DIR/.last-start"),
                        "The options and Java options of the node's last start. A command that"
                                + " names only the directory uses them.")
                .item(
                        Roff.italic("DIR/identity"),
                        "The cluster id, the node id and the disk id. The disk id tells"
                                + " data directories apart if they have the same node id.")
                .item(Roff.italic("DIR/raftd.log"), "The messages of a node in the background.")
                .item(Roff.italic("DIR/hardstate"), "Two copies of the current term and vote.")
                .item(
                        Roff.italic("DIR/commit"),
                        "A recent commit index. It speeds up the start, but the node can "
                                + "start without it.")
                .item(
                        Roff.italic("DIR/log/"),
                        "The Raft log. Each file is named after the index of its first" + " entry.")
                .item(
                        Roff.italic("DIR/snapshots/"),
                        "The snapshots. Each is named after the index and term of its last "
                                + "entry.")
                .item(
                        Roff.italic("DIR/history/"),
                        "The recent changes of keys, for watches and reads of"
                                + " the past (`--history`).")
                .item(
                        Roff.italic("DIR/archive/"),
                        "Older snapshots and the log after them (`--keep-log`). You may delete it.")
                .item(
                        Roff.italic("DIR/events/"),
                        "The journal, which `raftctl events` and `raftctl elections` read.")
                .item(
                        Roff.italic("DIR/damaged/"),
                        "The files that the last rebuild has set aside. You may delete it.")
                .item(Roff.italic("DIR/native/"), "A native library, only during the start.")
                .item(
                        Roff.italic("DIR/.ballast"),
                        "Zeros, whose space the log takes if the disk suddenly fills up.")
                .item(
                        Roff.italic("DIR/.*"),
                        "Small notes, such as the members' limits and the time of the last backup."
                                + " Copy them with the directory.")
                .item(
                        Roff.italic("/etc/raftd/raftd.toml") + ", "
                                + Roff.italic("/etc/default/raftd"),
                        "The configuration and the environment of the packages' service.")
                .item(
                        Roff.italic("/run/raftd/"),
                        "That service's `--ready-file` and `--endpoints-file`.")
                .item(
                        Roff.italic("/var/cache/raftd/"),
                        "Archives of classes, which speed up the start.");
    }

    private static String option(String variable) {
        return variable.replaceFirst("^RAFTD_", "").toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
