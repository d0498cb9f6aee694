package io.raftctl.storage.files;

import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode;
import io.raftctl.cli.FakeNode.Answer;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ArchiveListed;
import io.raftd.protocol.wire.LogRead;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Makes the nodes of a fake cluster serve one log, of which each may lack the beginning. They list
 * no clock runs.
 */
public final class FakeLogs {

    /** The nodes that fail to read any entry. */
    public final Set<String> damaged = ConcurrentHashMap.newKeySet();

    private final SampleLog log;
    private final Map<String, Long> firstIndexes = new ConcurrentHashMap<>();

    public FakeLogs(FakeCluster cluster, SampleLog log) {
        this.log = log;
        cluster.named(SampleLog.CLUSTER);
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(node.status()
                                .setWallTimeMs(log.nowMs())
                                .setCommitIndex(log.lastIndex())
                                .setAppliedIndex(log.lastIndex()))));
        cluster.on(OpCase.LOG_STATS, this::stats);
        cluster.on(OpCase.LOG_READ, (node, request, body) -> read(node, request.getLogRead()));
        cluster.on(OpCase.ARCHIVE_READ, this::archive);
    }

    /** Takes the entries before {@code index} from a node. */
    public FakeLogs begins(String node, long index) {
        firstIndexes.put(node, index);
        return this;
    }

    private long first(FakeNode node) {
        return firstIndexes.getOrDefault(node.id(), 1L);
    }

    private Answer stats(FakeNode node, Request request, byte[] body) {
        Response.Builder response = Response.newBuilder();
        response.getLogStatsBuilder()
                .setFirstIndex(first(node))
                .setLastIndex(log.lastIndex())
                .setCommitIndex(log.lastIndex());
        return Answer.of(response);
    }

    private Answer read(FakeNode node, LogRead read) {
        if (damaged.contains(node.id())) {
            return Answer.failed(ErrorCode.CORRUPT, "wrong record checksum");
        }
        return read.getFrom() < first(node)
                ? Answer.failed(ErrorCode.NOT_FOUND, "entry " + read.getFrom() + " is gone")
                : new Answer(
                        Response.newBuilder(), log.records(read.getFrom(), read.getMaxBytes()));
    }

    private Answer archive(FakeNode node, Request request, byte[] body) {
        if (request.getArchiveRead().hasLog()) {
            return read(node, request.getArchiveRead().getLog());
        }
        ArchiveListed.Builder listed =
                ArchiveListed.newBuilder().setFirstIndex(first(node)).setLastIndex(log.lastIndex());
        if (first(node) == 1) {
            listed.addBasesBuilder().setWallTimeMs(log.entries().get(0).wallTimeMs());
        }
        return Answer.of(Response.newBuilder().setArchive(listed));
    }
}
