package io.raftd.server.admin;

import io.raftd.files.FileProblem;
import io.raftd.node.NodeStatus;
import io.raftd.node.port.Archive;
import io.raftd.node.port.Refusal;
import io.raftd.node.port.StorageFailure;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ArchiveListed;
import io.raftd.protocol.wire.ArchiveRead;
import io.raftd.protocol.wire.LogRead;
import io.raftd.protocol.wire.Response;
import io.raftd.protocol.wire.SnapshotRead;
import io.raftd.server.call.ClientRequest;
import io.raftd.server.call.ClientRequest.Arrival;
import io.raftd.server.call.ClientRequest.Kind;
import io.raftd.server.call.ClientResponse;
import io.raftd.text.Advice;
import io.raftd.text.Phrases;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the requests that read this node's {@link Archive}, and has the archive pruned. Call the
 * methods on the event loop. The files are read on another thread.
 */
public final class ArchiveRequests {
    private static final Logger log = LoggerFactory.getLogger(ArchiveRequests.class);

    /** Limits the pages that wait in memory, and how long pruning can be held up. */
    private static final int MAX_READS = 8;

    private final Archive archive;
    private final Executor thread;
    private final Executor loop;
    private int reads;
    private volatile boolean pruning;

    /** Only the archive's thread uses this field. */
    private boolean pruningFails;

    public ArchiveRequests(Archive archive, Executor thread, Executor loop) {
        this.archive = archive;
        this.thread = thread;
        this.loop = loop;
    }

    /** Starts to prune the archive, unless that is under way. */
    public void prune(long wallTimeMs) {
        if (pruning) {
            return;
        }
        pruning = true;
        thread.execute(() -> {
            try {
                Archive.Usage before = archive.usage();
                archive.prune(wallTimeMs);
                warnOfShortage(before, archive.usage());
                pruningFails = false;
            } catch (IOException | StorageFailure e) {
                if (!pruningFails) {
                    log.warn("cannot prune the archive: {}", reason(e));
                }
                pruningFails = true;
            }
            pruning = false;
        });
    }

    private static void warnOfShortage(
            Archive.@Nullable Usage before, Archive.@Nullable Usage now) {
        if (now != null && now.mountedApart() && before == null) {
            log.warn(Advice.join(
                    "old files are being deleted instead of archived, because the archive is on"
                            + " another file system",
                    "put the folders log, snapshots and archive on one file system, or set"
                            + " --keep-log 0"));
        }
        if (now != null && now.lacksSpace() && (before == null || !before.lacksSpace())) {
            log.warn(Advice.join(
                    "the archive is limited to " + Phrases.size(now.spaceBytes())
                            + ", which is too small to hold " + Phrases.duration(now.wantedMs())
                            + " of log entries",
                    (now.diskLimits() ? "free disk space" : "raise --keep-log-size")
                            + ", or lower --keep-log"));
        }
    }

    public void read(Arrival arrival, ArchiveRead wire, NodeStatus.LogPosition position) {
        if (wire.getSnapshot().getOffset() < 0) {
            throw new IllegalArgumentException("the requested snapshot offset is too large");
        }
        long committed = Math.min(position.commitIndex(), position.durableIndex());
        ClientRequest<ClientResponse> pending =
                new ClientRequest<>(arrival, Kind.SNAPSHOT, answer -> answer);
        if (!pending.await()) {
            return;
        }
        if (reads >= MAX_READS) {
            pending.refused(new Refusal(
                    Refusal.Reason.BUSY, reads + " reads of the archive are already in progress"));
            return;
        }
        reads++;
        thread.execute(() -> {
            ClientResponse answer = answer(wire, committed);
            loop.execute(() -> {
                reads--;
                pending.done(answer);
            });
        });
    }

    private ClientResponse answer(ArchiveRead wire, long committed) {
        try {
            return switch (wire.getPartCase()) {
                case SNAPSHOT -> snapshot(wire.getSnapshot());
                case LOG -> records(wire.getLog(), committed);
                case PART_NOT_SET -> list(wire.getClockRuns(), committed);
            };
        } catch (NoSuchFileException e) {
            return ClientResponse.failed(
                    ErrorCode.NOT_FOUND, e.getFile() + " is not in the archive");
        } catch (IOException | StorageFailure e) {
            boolean damaged = e instanceof StorageFailure failure
                    && failure.kind() == StorageFailure.Kind.CORRUPT;
            return ClientResponse.failed(damaged ? ErrorCode.CORRUPT : ErrorCode.FAILED, reason(e));
        }
    }

    private static Advice reason(Exception e) {
        return e instanceof StorageFailure failure
                ? failure.advice()
                : Advice.of(FileProblem.reason((IOException) e));
    }

    private ClientResponse snapshot(SnapshotRead read) throws IOException {
        int maxBytes = ClientResponse.pageBytes(read.getMaxBytes());
        return new ClientResponse(
                Response.newBuilder(),
                archive.snapshot(read.getIndex(), read.getOffset(), maxBytes));
    }

    private ClientResponse records(LogRead read, long committed) throws IOException {
        int maxBytes = ClientResponse.pageBytes(read.getMaxBytes());
        return ClientResponse.records(
                archive.entries(read.getFrom(), committed, maxBytes), committed);
    }

    private ClientResponse list(boolean withRuns, long committed) throws IOException {
        Archive.Retained retained = archive.retained(committed);
        ArchiveListed.Builder listed = ArchiveListed.newBuilder()
                .setFirstIndex(retained.firstIndex())
                .setLastIndex(retained.lastIndex());
        for (Archive.Base base : retained.bases()) {
            listed.addBasesBuilder()
                    .setIndex(base.index())
                    .setTerm(base.term())
                    .setBytes(base.bytes())
                    .setWallTimeMs(base.wallTimeMs());
        }
        if (withRuns) {
            for (Archive.ClockRun run : archive.clockRuns(retained)) {
                listed.addClockRunsBuilder()
                        .setFirstIndex(run.firstIndex())
                        .setLastIndex(run.lastIndex())
                        .setFirstMs(run.firstMs())
                        .setLastMs(run.lastMs())
                        .setStepMs(run.stepMs());
            }
        }
        return ClientResponse.of(Response.newBuilder().setArchive(listed));
    }
}
