package io.raftd.server.housekeeping;

import io.raftd.node.NodeStatus;
import io.raftd.protocol.wire.Diagnose;
import io.raftd.protocol.wire.Diagnostics;
import io.raftd.protocol.wire.SettingInfo;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs three tasks that help a node's operators. It records the time of the last backup. It updates
 * the endpoints file, from which raftctl reads the cluster's addresses. It also collects
 * diagnostics about this process for a support bundle (an archive for troubleshooting).
 *
 * <p>Call the methods only on the event loop. The slow work runs on a background thread.
 */
public final class Housekeeping {
    private final Options options;

    private final SelfReport self;

    private final Executor background;
    private final Executor loop;
    private final BackupTime backups;
    private final ProcessUsage process;
    private final @Nullable BackgroundFile endpoints;

    /**
     * The requests that wait for the diagnostics now being collected. The node's overall limit on
     * pending requests bounds the size of this list.
     */
    private final List<Consumer<Diagnostics>> waiting = new ArrayList<>();

    /**
     * The settings of the housekeeping tasks.
     *
     * @param data the data directory
     * @param backupInterval how often backups are expected, or zero if no backups are expected
     */
    public record Options(
            Path data, Duration backupInterval, @Nullable EndpointsFile endpoints) {}

    /**
     * Creates the tasks. This constructor blocks while it reads the time of the last backup from
     * disk, so call it before the node starts to serve requests.
     *
     * @param dataWrites runs the writes to the data directory
     */
    public Housekeeping(
            Options options,
            SelfReport self,
            Executor background,
            Executor dataWrites,
            Executor loop) {
        this.options = options;
        this.self = self;
        this.background = background;
        process = new ProcessUsage(background);
        this.loop = loop;
        backups = new BackupTime(
                options.data, options.backupInterval, dataWrites, System.currentTimeMillis());
        endpoints = options.endpoints == null
                ? null
                : new BackgroundFile(options.endpoints.path(), "rw-r--r--", background);
    }

    public ProcessUsage process() {
        return process;
    }

    public SelfReport self() {
        return self;
    }

    public BackupTime backups() {
        return backups;
    }

    /** Updates the endpoints file if the members have changed. */
    public void observe(NodeStatus status, boolean isCopy) {
        if (endpoints != null && options.endpoints != null) {
            endpoints.set(options.endpoints.text(status, isCopy));
        }
    }

    /**
     * Collects this process's settings, JVM details and thread dump, and passes them to
     * {@code answer} on the event loop. The settings alone do not wait for the background thread,
     * which may hang on the disk.
     */
    public void diagnose(Diagnose request, Consumer<Diagnostics> answer) {
        if (request.getSettingsOnly()) {
            answer.accept(settings().build());
            return;
        }
        waiting.add(answer);
        if (waiting.size() == 1) {
            background.execute(() -> {
                Diagnostics found = settings()
                        .addAllJvm(JvmReport.facts())
                        .addAllThreads(JvmReport.threads())
                        .build();
                loop.execute(() -> answerAll(found));
            });
        }
    }

    private Diagnostics.Builder settings() {
        Diagnostics.Builder found = Diagnostics.newBuilder().addAllEffective(self.settings());
        for (SettingInfo setting : found.getEffectiveList()) {
            if (!setting.getValue().isEmpty()) {
                found.addSettings(setting.getName() + " = " + setting.getValue()
                        + (setting.getSource() == SettingInfo.Source.DEFAULT ? " (default)" : ""));
            }
        }
        return found;
    }

    private void answerAll(Diagnostics found) {
        List<Consumer<Diagnostics>> answers = List.copyOf(waiting);
        waiting.clear();
        answers.forEach(answer -> answer.accept(found));
    }
}
