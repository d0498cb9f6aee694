package io.raftd.capacity.clients;

import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Activity;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.ResponseOrBuilder;
import io.raftd.security.Permissions;

/**
 * Counts the connections, watches, requests and bytes of one client at this node, over all
 * protocols. Use it only on the event loop.
 */
public final class ClientMeter {
    private final long id;
    private final String name;
    private final String host;
    private final Answers reads = new Answers();
    private final Answers writes = new Answers();
    private final Answers others = new Answers();
    private int connections;
    private int watches;
    private long openedConnections;
    private long receivedBytes;
    private long sentBytes;

    /**
     * Counts how many requests of one kind, such as reads, were served and how many were refused.
     */
    public static final class Answers {
        private long served;
        private long refused;

        /**
         * Counts an answer as served or as refused, according to its error code. A missing key or a
         * failed comparison counts as served. Outcomes that are neither, such as a redirect to the
         * leader or a timeout, are not counted.
         */
        public void count(ResponseOrBuilder answer) {
            ErrorCode code = ErrorCode.of(answer.getCode());
            switch (code == null ? ErrorCode.FAILED : code) {
                case OK, NOT_FOUND, COMPARE_FAILED -> served++;
                case BUSY, DENIED, TOO_LARGE, INVALID, STATE_FULL, NO_SPACE -> refused++;
                default -> {}
            }
        }
    }

    ClientMeter(long id, String name, String host) {
        this.id = id;
        this.name = name;
        this.host = host;
    }

    /**
     * Returns the counters for this request's kind: those for reads, for writes or for all other
     * requests.
     */
    public Answers answersTo(Request request) {
        return switch (request.getOpCase()) {
            case GET, SCAN -> reads;
            case PUT, DELETE, COMPARE_AND_SET, INCREMENT, RESTORE -> writes;
            case TXN, LEASE, HISTORY -> Permissions.writes(request) ? writes : reads;
            default -> others;
        };
    }

    public void addConnections(int count) {
        connections += count;
        openedConnections += Math.max(0, count);
    }

    public void addWatches(int count) {
        watches += count;
    }

    public void received(long bytes) {
        receivedBytes += bytes;
    }

    public void sent(long bytes) {
        sentBytes += bytes;
    }

    boolean isIdle() {
        return connections == 0;
    }

    ClientTable.Totals totals() {
        return new ClientTable.Totals(reads.served + writes.served, receivedBytes, sentBytes);
    }

    Activity.Usage report() {
        return Activity.Usage.newBuilder()
                .setId(id)
                .setName(name)
                .setHost(host)
                .setConnections(connections)
                .setWatches(watches)
                .setReads(reads.served)
                .setWrites(writes.served)
                .setRefused(reads.refused + writes.refused + others.refused)
                .setSentBytes(sentBytes)
                .setReceivedBytes(receivedBytes)
                .setOpenedConnections(openedConnections)
                .build();
    }
}
