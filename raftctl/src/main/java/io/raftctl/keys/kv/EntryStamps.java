package io.raftctl.keys.kv;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.Inquiry;
import io.raftctl.storage.DamageException;
import io.raftctl.storage.entries.LogDecoder;
import io.raftctl.storage.entries.NodeLog;
import io.raftctl.storage.remote.ClusterLog;
import java.io.Closeable;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Looks up when and by whom log entries were written, which the history does not record. */
final class EntryStamps implements Closeable {
    /** A read covers the following entries too, so a busy key needs no request for each change. */
    private static final int PAGE_BYTES = 32 << 10;

    record Stamp(long timeMs, @Nullable String by) {}

    private final Globals globals;

    private final Map<Long, Stamp> page = new HashMap<>();
    private @Nullable ClusterProbe probe;
    private @Nullable NodeLog log;
    private boolean failed;

    EntryStamps(Globals globals) {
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
                globals.warn("Times and callers are missing: " + Failure.of(e).reason());
            }
        }
        return page.get(index);
    }

    private void read(long index) {
        if (log == null) {
            probe = new ClusterProbe(globals);
            log = new ClusterLog(
                    globals, probe, ClusterLog.nodes(probe.view(Inquiry.STATUS.quick())));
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

    @Override
    public void close() {
        if (probe != null) {
            probe.close();
        }
    }
}
