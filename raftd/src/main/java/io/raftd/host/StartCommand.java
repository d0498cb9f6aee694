package io.raftd.host;

import io.raftd.config.DaemonConfig;
import io.raftd.config.ExitCode;
import io.raftd.config.ExitException;
import io.raftd.config.Protection;
import io.raftd.config.SettingValues;
import io.raftd.host.RunState.Phase;
import io.raftd.storage.Identity;
import io.raftd.storage.file.DiskFiles;
import io.raftd.text.Advice;
import io.raftd.text.ShellWord;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What {@code raftd start} adds to {@code --detach}. If the directory is in use, it waits until
 * either the same node is ready there, or the directory is free.
 */
public final class StartCommand {
    /** The wait for a holder to leave. One that starts gets as long as it needs. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The wait for a node that was started at the same moment to take the lock. */
    private static final Duration TIME_TO_LOCK = Duration.ofSeconds(5);

    private enum Found {
        NOBODY,
        UNDECIDED,
        THIS_NODE
    }

    private final DaemonConfig config;
    private final SettingValues options;
    private final VerbOutput answer;
    private Polling polling = new Polling(TIMEOUT);
    private boolean waited;

    public StartCommand(DaemonConfig config, SettingValues options, VerbOutput answer) {
        this.answer = answer;
        this.options = options;
        this.config = config;
    }

    /** Opens the directory. If the node already runs, says so and returns null. */
    public @Nullable DiskFiles openUnlessRunning(Supplier<DiskFiles> open) {
        while (true) {
            RuntimeException inUse;
            try {
                return open.get();
            } catch (RuntimeException failure) {
                if (ExitCode.of(failure) != ExitCode.IN_USE) {
                    throw failure;
                }
                inUse = failure;
            }
            if (look() == Found.THIS_NODE) {
                return null;
            }
            sayWaiting();
            if (!polling.pause()) {
                throw inUse;
            }
        }
    }

    /** Waits in the same way, but leaves the directory alone. If the node runs, says so. */
    public boolean isRunning() {
        Polling forRival = new Polling(TIME_TO_LOCK);
        Found found;
        do {
            found = look();
        } while (found != Found.THIS_NODE && (found == Found.NOBODY ? forRival : polling).pause());
        return found == Found.THIS_NODE;
    }

    private Found look() {
        try {
            DirectoryHolder holder = DirectoryHolder.of(config.data());
            if (holder == null) {
                return Found.NOBODY;
            }
            answer.found(holder, options);
            if (isThisNodeAndReady(holder)) {
                answer.print(
                        0,
                        config.id() + " already runs"
                                + (holder.process() == null ? "" : " as " + holder.process()));
                answer.warnOfRestart();
                return Found.THIS_NODE;
            }
            if (holder.is(Phase.STARTING)) {
                polling = new Polling(TIMEOUT);
            }
            return Found.UNDECIDED;
        } catch (IOException e) {
            throw ExitException.usage(DataPathProblem.unusable(config.data(), e));
        }
    }

    private boolean isThisNodeAndReady(DirectoryHolder holder) throws IOException {
        holder.requireAwake();
        LocalProcess process = holder.process();
        RunState state = holder.state();
        if (holder.is(Phase.STOPPING) || process != null && !process.isNode()) {
            return false;
        }
        if (state == null) {
            return ownsDirectory() && config.isNamed(PortProbe.node(config.bindAddress()));
        }
        if (!state.isOf(config)) {
            throw new ExitException(
                    ExitCode.IN_USE,
                    process + " is running on " + config.data() + " as " + state.node()
                            + ", not as " + RunState.describe(config),
                    "correct the options, or first run: raftd stop --data "
                            + ShellWord.of(config.data()));
        }
        Advice lacking = holder.lacking(Protection.of(options));
        if (lacking != null) {
            throw new ExitException(ExitCode.IN_USE, lacking);
        }
        return holder.is(Phase.READY);
    }

    private boolean ownsDirectory() throws IOException {
        try (DiskFiles files = DiskFiles.openUnlocked(config.data())) {
            Identity identity = Identity.read(files);
            return identity != null && identity.node().equals(config.id());
        }
    }

    private void sayWaiting() {
        if (!waited) {
            waited = true;
            System.err.println(
                    "raftd: another process is using the data directory; waiting for it to finish"
                            + " starting or to exit");
        }
    }
}
