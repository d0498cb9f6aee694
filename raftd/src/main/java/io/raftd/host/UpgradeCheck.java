package io.raftd.host;

import io.raftd.config.ChangedMeanings;
import io.raftd.config.DaemonConfig;
import io.raftd.config.ExitException;
import io.raftd.config.Flags;
import io.raftd.config.SettingValues;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What {@code raftd check} adds for a node that this release has yet to run. */
public final class UpgradeCheck {
    private UpgradeCheck() {}

    /** Returns a warning for each setting with which the node would behave differently. */
    public static List<Advice> warnings(Flags.Invocation invocation, SettingValues options) {
        Path here = Path.of("").toAbsolutePath();
        try {
            DirectoryHolder holder = new NodeLookup(invocation, options).find();
            RunState last = holder == null
                    ? FormerOptions.lastRun(DaemonConfig.data(options))
                    : holder.state();
            if (last == null || last.settings() != null) {
                return List.of();
            }
            LocalProcess process = holder == null ? null : holder.process();
            if (process == null) {
                return ChangedMeanings.of(options, here);
            }
            List<Advice> changes = new ArrayList<>(
                    ChangedMeanings.of(options, process.workingDirectory().orElse(here)));
            smallerHeap(process).ifPresent(changes::add);
            return changes;
        } catch (IOException | ExitException reportedByTheOtherChecks) {
            return List.of();
        }
    }

    /**
     * Compares the node's heap with the one that the launcher has given this process. A smaller
     * heap lowers the limit of the state, so the cluster could refuse writes.
     */
    private static Optional<Advice> smallerHeap(LocalProcess node) {
        long before = node.maxHeap().orElse(0L);
        return new LocalProcess(ProcessHandle.current())
                .maxHeap()
                .filter(now -> now < before)
                .map(now -> Advice.of(
                        "the node has a heap of " + Phrases.size(before) + ", but gets "
                                + Phrases.size(now) + " if it is started like this check",
                        "to keep its heap, add -Xmx" + (before >> 20)
                                + "m to its RAFTD_JAVA_OPTS, and give the check the same"));
    }
}
