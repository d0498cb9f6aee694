package io.raftctl.storm;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.raftctl.e2e.OperatedCluster;
import io.raftd.fixture.LiveNode;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.Status;
import io.raftd.protocol.wire.Txn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;

/** What a round of {@link ShapesIT} does to its cluster. */
record ShapeSteps(
        OperatedCluster cluster,
        ShapeChecks checks,
        Writers writers,
        SlowReaders readers,
        Shape shape,
        Random random) {
    private static final long TTL_MS = 5000;

    /** More than the log keeps for a follower that is down. */
    private static final long CHURN_BYTES = 64 << 20;

    enum Step {
        OVERWRITE,
        REWRITE_FEW,
        DELETE_SOME,
        DELETE_ALL,
        EXPIRE,
        RESTORE,
        CATCH_UP,
        INSTALL,
        RESTART_ALL
    }

    /** Fills the store, and runs a step beside slow readers. */
    void run(Step step) throws Exception {
        Status before = checks.status();
        long keys = shape.itemsIn(before.getStateLimit() * shape.percentFull() / 100);
        long stored = before.getCoordination().getKeys();
        writers.write(keys - stored, i -> put(stored + i));
        addReaders();
        switch (step) {
            case OVERWRITE -> overwrite(keys, keys);
            case REWRITE_FEW -> overwrite(shape.itemsIn(CHURN_BYTES), 1);
            case DELETE_SOME -> deleteFrom((long) (keys * random.nextDouble()));
            case DELETE_ALL -> deleteFrom(0);
            case EXPIRE -> expire(keys);
            case RESTORE -> restore();
            case CATCH_UP, INSTALL -> missWrites(keys, step == Step.INSTALL);
            case RESTART_ALL -> {
                checks.allRun();
                cluster.close();
                cluster.launchAll();
                cluster.awaitReady();
            }
        }
    }

    private Txn.Put.Builder put(long key) {
        return Txn.Put.newBuilder().setKey(shape.key(key));
    }

    private void addReaders() throws IOException {
        long revision = checks.status().getCoordination().getRevision();
        for (Endpoint node : Endpoint.parseList(cluster.endpoints())) {
            readers.add(node, revision, random);
        }
    }

    /** Writes in parts, so that the readers hold different versions of the keys. */
    private void overwrite(long puts, long keys) throws Exception {
        long cycle = Math.max(writers.batch(), keys);
        long part = puts / 4 + 1;
        for (int n = 0; n < 4; n++) {
            long first = n * part;
            writers.write(part, i -> put((first + i) % cycle));
            addReaders();
        }
    }

    private void deleteFrom(long first) {
        Request.Builder request = Request.newBuilder();
        request.getTxnBuilder()
                .addThenBuilder()
                .getDeleteBuilder()
                .setPrevious(random.nextBoolean())
                .getKeysBuilder()
                .setKey(shape.key(first))
                .setEnd(ByteString.copyFrom(new byte[1]));
        checks.succeed(request);
        assertThat(checks.status().getCoordination().getKeys()).isLessThanOrEqualTo(first);
    }

    /** Fills the store with keys whose leases are renewed meanwhile, and then lets them end. */
    private void expire(long keys) throws Exception {
        deleteFrom(0);
        Request.Builder renew = Request.newBuilder();
        for (int id = 1; id <= shape.leases(); id++) {
            Request.Builder grant = Request.newBuilder();
            grant.getLeaseBuilder().getGrantBuilder().setId(id).setTtlMs(TTL_MS);
            checks.succeed(grant);
            renew.getLeaseBuilder().getRenewBuilder().addIds(id);
        }
        if (shape.leases() == 0) {
            writers.write(keys, i -> put(i).setTtlMs(TTL_MS));
        } else {
            long part = shape.itemsIn(4 << 20);
            for (long done = 0; done < keys; done += part) {
                long first = done;
                checks.succeed(renew);
                writers.write(
                        Math.min(part, keys - first),
                        i -> put(first + i).setLease(1 + (first + i) % shape.leases()));
            }
        }
        addReaders();
        checks.until("the leases end", () -> checks.status().getCoordination().getLeases() == 0);
        assertThat(checks.status().getCoordination().getKeys()).isZero();
    }

    private void restore() throws Exception {
        long keys = checks.status().getCoordination().getKeys();
        Path backup = cluster.directory().resolve("backup.snap");
        cluster.look("snapshot", "save", backup.toString());
        overwrite(keys / 8, keys);
        cluster.look("snapshot", "restore", backup.toString(), "--yes");
        Files.delete(backup);
        assertThat(checks.status().getCoordination().getKeys()).isEqualTo(keys);
    }

    /** Kills a node, which may be the leader, and writes until it is far behind. */
    private void missWrites(long keys, boolean compact) throws Exception {
        LiveNode node =
                cluster.get(cluster.nodes().get(random.nextInt(cluster.nodes().size())));
        checks.kill(node);
        long missed = checks.status().getLastIndex() + 1;
        overwrite(shape.itemsIn(CHURN_BYTES / 4), keys);
        if (compact) {
            checks.until("the logs drop entry " + missed, () -> {
                overwrite(shape.itemsIn(CHURN_BYTES / 2), keys);
                return checks.compactPast(missed);
            });
        }
        checks.start(node);
        addReaders();
    }
}
