package io.raftctl.storage.remote;

import io.raftctl.cli.Failure;
import io.raftctl.storage.entries.ArchiveSource;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ArchiveListed;
import io.raftd.protocol.wire.ArchiveRead;
import io.raftd.protocol.wire.LogRead;
import io.raftd.protocol.wire.LogStats;
import io.raftd.protocol.wire.LogStatsResult;
import io.raftd.protocol.wire.LogVerified;
import io.raftd.protocol.wire.LogVerify;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Step;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** The log of a running node, with its archive. */
public final class RunningLog implements ArchiveSource {
    private final String node;

    /** Sends a request, and throws its failure. */
    private final Function<Request.Builder, Outcome> ask;

    /** Earlier entries are read from the archive, which serves only committed ones. */
    private final long logFrom;

    private RunningLog(String node, Function<Request.Builder, Outcome> ask, long logFrom) {
        this.node = node;
        this.ask = ask;
        this.logFrom = logFrom;
    }

    /** Offers all entries, committed or not. Each request is sent once. */
    public RunningLog(ClusterClient client, String node) {
        this(node, request -> Failure.check(client.ask(node, request.build())), 0);
    }

    /** Uses {@code timeout} for each request instead of the client's. */
    public RunningLog(ClusterClient client, String node, Duration timeout) {
        this(node, request -> Failure.check(client.ask(node, request.build(), timeout)), 0);
    }

    /** Offers the committed entries, and repeats each request until the transfer's deadline. */
    public RunningLog(RemoteSnapshots transfer) {
        this(transfer.node(), transfer::askForPart, Long.MAX_VALUE);
    }

    /** Returns a log that offers only the entries that the node knows to be committed. */
    RunningLog committed() {
        return new RunningLog(node, ask, Long.MAX_VALUE);
    }

    /** Returns a log that also offers the entries after the committed ones. */
    public RunningLog withUncommitted() {
        return new RunningLog(node, ask, lastIndex() + 1);
    }

    @Override
    public String node() {
        return node;
    }

    public LogStatsResult stats() {
        return askLog(Request.newBuilder().setLogStats(LogStats.getDefaultInstance()))
                .response()
                .getLogStats();
    }

    public Status status() {
        Request.Builder request = Request.newBuilder();
        request.getStatusBuilder();
        return askLog(request).response().getStatus();
    }

    /** Asks the node to verify a part of its log, starting at {@code from}. */
    public LogVerified verify(long from) {
        LogVerify verify = LogVerify.newBuilder().setFrom(from).build();
        return askLog(Request.newBuilder().setLogVerify(verify)).response().getLogVerified();
    }

    @Override
    public ArchiveListed retained() {
        return askArchive(ArchiveRead.newBuilder()).response().getArchive();
    }

    /** Has the node search one more piece of its log, and returns the runs that it knows then. */
    List<ArchiveListed.ClockRun> searchClockRuns() {
        return askArchive(ArchiveRead.newBuilder().setClockRuns(true))
                .response()
                .getArchive()
                .getClockRunsList();
    }

    @Override
    public byte[] snapshot(long index, long offset) {
        ArchiveRead.Builder read = ArchiveRead.newBuilder();
        read.getSnapshotBuilder().setIndex(index).setOffset(offset).setMaxBytes(PAGE_BYTES);
        return body(askArchive(read));
    }

    @Override
    public byte[] records(long from, int maxBytes) {
        LogRead read = LogRead.newBuilder().setFrom(from).setMaxBytes(maxBytes).build();
        ArchiveRead.Builder archived = ArchiveRead.newBuilder().setLog(read);
        if (from < logFrom) {
            return body(askArchive(archived));
        }
        try {
            return body(askLog(Request.newBuilder().setLogRead(read)));
        } catch (Failure notInLog) {
            if (notInLog.code() == ErrorCode.INVALID) {
                try {
                    return body(askArchive(archived));
                } catch (Failure notArchived) {
                    Failure.checkInterrupted();
                    notInLog.addSuppressed(notArchived);
                }
            }
            throw notInLog;
        }
    }

    private byte[] body(Outcome outcome) {
        if (outcome.body().isEmpty()) {
            throw new Failure(ErrorCode.FAILED, node + " sent no data")
                    .withNext(Step.run("log", "stats", "--node", node));
        }
        return outcome.body().toByteArray();
    }

    private Outcome askArchive(ArchiveRead.Builder read) {
        return ask.apply(Request.newBuilder().setArchiveRead(read));
    }

    private Outcome askLog(Request.Builder request) {
        try {
            return ask.apply(request);
        } catch (Failure e) {
            throw e.code() == ErrorCode.CORRUPT
                    ? e.withNext(Step.of("keep " + node
                                    + " running, so that it can repair the damage from memory,"
                                    + " and run")
                            .command("doctor"))
                    : e;
        }
    }
}
