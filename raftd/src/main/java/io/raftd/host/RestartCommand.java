package io.raftd.host;

import io.raftd.config.DaemonConfig;
import io.raftd.config.ExitCode;
import io.raftd.config.ExitException;
import io.raftd.config.Flags;
import io.raftd.config.Setting;
import io.raftd.config.SettingValues;
import io.raftd.protocol.Endpoint;
import io.raftd.storage.Identity;
import io.raftd.storage.file.DiskFiles;
import io.raftd.text.Advice;
import io.raftd.text.ShellWord;
import io.raftd.text.TerminalText;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/**
 * What {@code raftd restart} does before it starts the node: it stops the running one, but only if
 * this process can take its place.
 */
public record RestartCommand(
        Flags.Invocation invocation,
        SettingValues options,
        DaemonConfig config,
        VerbOutput answer) {

    /**
     * Stops the node if it runs. Throws ExitException, and leaves it running, if the start would
     * fail or would start something else.
     */
    public void stopIfReplaceable() {
        NodeLookup lookup = new NodeLookup(invocation, options);
        try {
            DirectoryHolder holder = lookup.find();
            if (holder != null) {
                answer.found(holder, options);
                requireSameNode(holder);
                requireOurs(holder);
                requireCluster();
                requireFree(holder);
            }
        } catch (IOException e) {
            throw ExitException.usage(lookup.unreadable(e));
        } catch (ExitException e) {
            throw new ExitException(e.code(), e.advice().withoutEffect());
        }
        String stopped = new StopCommand(lookup, invocation, answer).run();
        System.err.println("raftd: " + TerminalText.escape(stopped));
    }

    private void requireSameNode(DirectoryHolder holder) throws IOException {
        RunState state = holder.state();
        boolean sameData = !holder.displaced()
                && Files.exists(config.data())
                && Files.isSameFile(holder.data(), config.data());
        if (state != null && !state.id().equals(config.id())) {
            throw new ExitException(
                    ExitCode.FOREIGN,
                    holder.data() + " belongs to node " + state.id() + ", not " + config.id(),
                    "pass --id " + state.id() + ", or set --data to another directory");
        }
        if (!sameData) {
            throw new ExitException(
                    ExitCode.IN_USE,
                    "the running node (" + holder.process() + ") does not use " + config.data()
                            + " as its data directory",
                    "correct --data, or first run: raftd stop --data "
                            + ShellWord.of(holder.data()));
        }
    }

    /** Only a member can do without {@code --bootstrap} and {@code --join}. */
    private void requireCluster() throws IOException {
        try (DiskFiles files = DiskFiles.openUnlocked(config.data())) {
            Identity identity = Identity.read(files);
            Advice obstacle = identity == null || identity.cluster() == null
                    ? config.obstacleToJoining()
                    : null;
            if (obstacle != null) {
                throw ExitException.usage(obstacle);
            }
        }
    }

    /** Checks the ports and files that the start will need. The running node's own are free. */
    private void requireFree(DirectoryHolder holder) {
        List<Endpoint> own = holder.ports(options);
        PortProbe.requireFree(Setting.LISTEN, config.listen(), own);
        Endpoint metrics = config.addresses().metrics();
        if (metrics != null) {
            PortProbe.requireFree(Setting.METRICS_LISTEN, metrics, own);
        }
        new MarkerFile(Setting.PID_FILE, config.markers().pidFile()).check(holder.process());
        new MarkerFile(Setting.READY_FILE, config.markers().readyFile()).check(holder.process());
    }

    /** A supervisor would start its node again, and another user could not read our files. */
    private static void requireOurs(DirectoryHolder holder) {
        NodeCommandLine node = holder.commandLine();
        if (node == null) {
            return;
        }
        if (!node.detached()) {
            throw new ExitException(
                    ExitCode.IN_USE,
                    node.process() + " was not started by raftd start",
                    "restart it through its supervisor, such as: systemctl restart raftd");
        }
        String user = node.process().handle().info().user().orElse("");
        if (!user.equals(ProcessHandle.current().info().user().orElse(""))) {
            throw new ExitException(
                    ExitCode.IN_USE,
                    node.process() + " runs as another user",
                    "run this command as " + (user.isEmpty() ? "the node's user" : user));
        }
    }
}
