package io.raftctl.log;

import io.raftctl.cli.Failure;
import io.raftctl.cluster.ClusterProbe;
import io.raftctl.offline.KeptPast;
import io.raftctl.offline.LogDecoder;
import io.raftctl.offline.LogEntry;
import io.raftctl.offline.RecordDecoder;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ArchiveRead;
import io.raftd.protocol.wire.LogRead;
import io.raftd.protocol.wire.LogStats;
import io.raftd.protocol.wire.LogStatsResult;
import io.raftd.protocol.wire.LogVerified;
import io.raftd.protocol.wire.LogVerify;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.SnapshotInfo;
import io.raftd.protocol.wire.Status;
import io.raftd.text.Step;
import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the log of a running node over the network. */
final class RemoteLog implements Closeable {
    static final int PAGE_BYTES = 1 << 20;

    private final ClusterProbe probe;
    private final String node;
    private final @Nullable Duration timeout;

    /** Uses the timeout of the probe's client for each request. */
    RemoteLog(ClusterProbe probe, String node) {
        this(probe, node, null);
    }

    /** Uses {@code timeout} for each request. A null value selects the client's timeout. */
    RemoteLog(ClusterProbe probe, String node, @Nullable Duration timeout) {
        this.probe = probe;
        this.node = node;
        this.timeout = timeout;
    }

    String node() {
        return node;
    }

    ClusterProbe probe() {
        return probe;
    }

    LogStatsResult stats() {
        return ask(Request.newBuilder().setLogStats(LogStats.getDefaultInstance()))
                .response()
                .getLogStats();
    }

    Status status() {
        Request.Builder request = Request.newBuilder();
        request.getStatusBuilder();
        return ask(request).response().getStatus();
    }

    /** Returns what the node has in its log or its archive. */
    LogDecoder.Past past() {
        return past(Long.MAX_VALUE);
    }

    /** Returns a past that ends once it has given about {@code limit} bytes of records. */
    LogDecoder.Past past(long limit) {
        return new KeptPast() {
            private long given;

            @Override
            public byte[] records(long from, int maxBytes) {
                byte[] records = given < limit ? kept(from, maxBytes) : new byte[0];
                given += records.length;
                return records;
            }

            private byte[] kept(long from, int maxBytes) {
                LogRead read =
                        LogRead.newBuilder().setFrom(from).setMaxBytes(maxBytes).build();
                Outcome outcome = send(Request.newBuilder().setLogRead(read));
                return bodyIfKept(
                        outcome.code() == ErrorCode.INVALID
                                ? askArchive(ArchiveRead.newBuilder().setLog(read))
                                : outcome);
            }

            @Override
            protected List<SnapshotInfo> bases() {
                return askArchive(ArchiveRead.newBuilder())
                        .response()
                        .getArchive()
                        .getBasesList();
            }

            @Override
            protected byte[] startOfBase(long index) {
                ArchiveRead.Builder read = ArchiveRead.newBuilder();
                read.getSnapshotBuilder().setIndex(index).setMaxBytes(PAGE_BYTES);
                return bodyIfKept(askArchive(read));
            }
        };
    }

    private Outcome askArchive(ArchiveRead.Builder read) {
        return send(Request.newBuilder().setArchiveRead(read));
    }

    private static byte[] bodyIfKept(Outcome outcome) {
        return switch (outcome.code()) {
            case INVALID, NOT_FOUND, CORRUPT, FAILED, BUSY, DENIED -> new byte[0];
            default -> Failure.check(outcome).body().toByteArray();
        };
    }

    /**
     * Reads and verifies up to {@code maxBytes} of entries. The first entry is read even if it
     * exceeds that limit.
     */
    List<LogEntry> read(long from, int maxBytes) {
        return RecordDecoder.read(records(from, maxBytes), from);
    }

    /** Reads one page of records. */
    byte[] records(long from, int maxBytes) {
        LogRead read = LogRead.newBuilder().setFrom(from).setMaxBytes(maxBytes).build();
        return ask(Request.newBuilder().setLogRead(read)).body().toByteArray();
    }

    /** Asks the node to verify a part of its log, starting at {@code from}. */
    LogVerified verify(long from) {
        LogVerify verify = LogVerify.newBuilder().setFrom(from).build();
        return ask(Request.newBuilder().setLogVerify(verify)).response().getLogVerified();
    }

    private Outcome send(Request.Builder request) {
        ClusterClient client = probe.client();
        return timeout == null
                ? client.ask(node, request.build())
                : client.ask(node, request.build(), timeout);
    }

    private Outcome ask(Request.Builder request) {
        Outcome outcome = send(request);
        if (outcome.code() == ErrorCode.CORRUPT) {
            throw Failure.of(outcome)
                    .withNext(Step.of("keep " + node
                                    + " running, so that it repairs that from memory:")
                            .command("doctor"));
        }
        return Failure.check(outcome);
    }

    @Override
    public void close() {
        probe.close();
    }
}
