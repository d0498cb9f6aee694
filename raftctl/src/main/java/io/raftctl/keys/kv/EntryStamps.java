package io.raftctl.keys.kv;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.storage.DamageException;
import io.raftctl.storage.entries.LogDecoder;
import io.raftctl.storage.entries.NodeLog;
import io.raftctl.storage.remote.ClusterLog;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.ErrorCode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Looks up when and by whom log entries were written, which the history does not record. */
final class EntryStamps {
    /** A read covers the following entries too, so a busy key needs no request for each change. */
    private static final int PAGE_BYTES = 32 << 10;

    /** A node that hangs must not delay the list for long. The leader is connected already. */
    private static final Duration STATUS_TIMEOUT = Duration.ofMillis(500);

    record Stamp(long timeMs, @Nullable String by) {}

    private final Globals globals;

    private final Map<Long, Stamp> page = new HashMap<>();
    private final ClusterClient client;
    private @Nullable NodeLog log;
    private boolean failed;

    /** The client stays open. */
    EntryStamps(Globals globals, ClusterClient client) {
        this.client = client;
        this.globals = globals;
    }

    /** Returns null if no node has the entry any more, or the log cannot be read. */
    @Nullable
    Stamp of(long index) {
        if (!failed && !page.containsKey(index)) {
            try {
                read(index);
            } catch (Failure | DamageException e) {
                Failure.checkInterrupted();
                failed = true;
                globals.warn("Cannot show when or by whom the changes were made: "
                        + Failure.of(e).reason());
            }
        }
        return page.get(index);
    }

    private void read(long index) {
        if (log == null) {
            ClusterProbe probe =
                    new ClusterProbe(globals.machine(), client, Globals.REQUEST_TIMEOUT);
            List<String> nodes =
                    ClusterLog.nodes(probe.view(Inquiry.STATUS.quick().within(STATUS_TIMEOUT)));
            if (nodes.isEmpty()) {
                throw new Failure(ErrorCode.UNREACHABLE, "no node answered in time");
            }
            log = new ClusterLog(globals, probe, nodes);
        }
        page.clear();
        if (log.firstIndex() <= index && index <= log.lastIndex()) {
            log.readPage(
                    index,
                    PAGE_BYTES,
                    new LogDecoder(null),
                    entry -> page.put(entry.index(), new Stamp(entry.timeMs(), entry.by())));
        }
    }
}
