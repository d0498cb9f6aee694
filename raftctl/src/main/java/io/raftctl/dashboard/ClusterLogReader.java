package io.raftctl.dashboard;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.cluster.diagnosis.Answer;
import io.raftctl.cluster.view.ClusterView;
import io.raftctl.dashboard.model.LogPlace;
import io.raftctl.dashboard.model.LogReader;
import io.raftctl.dashboard.model.TextFilter;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.terminal.UiEventQueue;
import io.raftctl.log.LogCircumstances;
import io.raftctl.log.LogTailReader;
import io.raftctl.storage.entries.LogDecoder;
import io.raftctl.storage.entries.LogTimes;
import io.raftctl.storage.remote.ClusterLog;
import io.raftctl.storage.remote.RunningLog;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Scan;

import java.io.Closeable;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads a cluster's log for the dashboard, in the background, from whichever node has it. */
final class ClusterLogReader implements LogReader, Closeable {
    /** How far back it searches for the members that a configuration has changed. */
    private static final long PAST_BYTES = 32 << 20;

    private final ClusterProbe probe;
    private final LatestRequest requests;
    private final LogScanner scanner = new LogScanner();

    ClusterLogReader(Globals globals, UiEventQueue answers) {
        probe = ClusterProbe.following(globals, globals.timeout(Globals.REQUEST_TIMEOUT));
        requests = new LatestRequest(answers);
    }

    @Override
    public void ask(Request request, ClusterView cluster) {
        requests.start(
                () -> new UiEvent.LogRead(request, answer(request, cluster)),
                reason -> new UiEvent.LogRead(request, new Failed(reason)));
    }

    private Answer answer(Request request, ClusterView cluster) {
        for (ClusterLog log = open(cluster); ; ) {
            try {
                return switch (request) {
                    case Scan scan ->
                        new Scanned(
                                scanner.read(log, scan, decoders(log, cluster)), log.firstIndex());
                    case Locate(LogPlace place) -> new Located(locate(log, place));
                };
            } catch (Failure e) {
                Failure.checkInterrupted();
                long first = log.firstIndex();
                log = open(cluster);
                // If the nodes have dropped entries in the meantime, the rest can still be read.
                if (log.firstIndex() <= first) {
                    throw e;
                }
            }
        }
    }

    private ClusterLog open(ClusterView cluster) {
        List<String> nodes = ClusterLog.nodes(cluster);
        if (nodes.isEmpty()) {
            throw new Failure(ErrorCode.UNREACHABLE, "no node answers");
        }
        return new ClusterLog(probe, nodes);
    }

    private LogScanner.Decoders decoders(ClusterLog log, ClusterView cluster) {
        return prefix -> {
            LogDecoder decoder = new LogDecoder(prefix);
            decoder.lookBackForMembers(new RunningLog(probe.client(), log.node()), PAST_BYTES);
            decoder.explainWith(LogCircumstances.ofRunning(
                    probe.client(),
                    new byte[0],
                    new TextFilter(prefix == null ? "" : new String(prefix, StandardCharsets.UTF_8))
                            ::matches,
                    log.lastIndex(),
                    cluster.leaderNode() != null));
            return decoder;
        };
    }

    /** If the leader's clock was changed, a time has several places, and the first one counts. */
    private static long locate(ClusterLog log, LogPlace place) {
        if (place instanceof LogPlace.Time(long timeMs)) {
            LogTimes times = new LogTimes(log, 1, (_, _, _) -> Failure.checkInterrupted());
            return Math.min(times.firstAfter(timeMs - 1).first(), log.lastIndex());
        }
        long low = log.firstIndex();
        for (long high = log.lastIndex(); low < high; ) {
            long middle = (low + high) >>> 1;
            if (place.compare(LogTailReader.line(log.entry(middle))) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    @Override
    public void cancel() {
        requests.cancel();
    }

    @Override
    public void close() {
        cancel();
        probe.close();
    }
}
