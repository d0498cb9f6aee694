package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.cluster.Volume;
import io.raftd.fixture.LiveCluster;
import io.raftd.fixture.LiveNode;
import io.raftd.protocol.wire.Faults;
import io.raftd.text.ManualAction;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Does to real nodes what advice asks for outside raftctl, and only to the nodes that it names.
 *
 * @param volumes the file systems of the nodes that have their own
 */
record ManualActions(OperatedCluster cluster, Map<String, Volume> volumes) {
    /** Returns whether the manual action could be done to at least one of the nodes. */
    boolean perform(ManualAction manualAction, List<String> ids)
            throws IOException, InterruptedException {
        for (String id : ids) {
            LiveNode node = cluster.get(id);
            switch (manualAction) {
                case START -> restart(node);
                case START_EMPTY -> startEmpty(id);
                case STOP -> node.stop();
                case REBUILD_LOG -> {
                    node.stop();
                    assertThat(cluster.inside(
                                            "log",
                                            "rebuild",
                                            "--data-dir",
                                            node.data().toString(),
                                            "--yes")
                                    .exit())
                            .isZero();
                    restart(node);
                }
                case FREE_DISK ->
                    Objects.requireNonNull(volumes.get(id), id + " has enough space")
                            .resize(4L << 30);
                case MEND_DISK -> cluster.delayFsyncs(0, List.of(id));
                case MEND_LINK -> {
                    for (String peer : ids.size() == 1 ? cluster.nodes() : ids) {
                        reconnect(id, peer);
                        reconnect(peer, id);
                    }
                }
                case ADD_MEMORY -> {
                    node.setExtraOptions(List.of());
                    restart(node);
                }
                case SET_CLOCK, RECOVER ->
                    throw new AssertionError("needless advice: " + manualAction);
            }
        }
        return manualAction == ManualAction.STOP
                || ids.stream().map(cluster::get).anyMatch(LiveNode::isAlive);
    }

    /** Starts a node on an empty directory. {@code limits} apply until it gets more memory. */
    void startEmpty(String id, String... limits) throws IOException {
        cluster.get(id).kill();
        LiveCluster.delete(cluster.get(id).data());
        LiveNode node = cluster.add(id, "--join", cluster.endpoints());
        node.setExtraOptions(List.of(limits));
        node.start();
    }

    private static void restart(LiveNode node) {
        node.kill();
        node.launch();
        await().atMost(ProcessCluster.BOUND)
                .until(() -> !node.isAlive() || node.process().out().endsWith("\n"));
    }

    private void reconnect(String id, String peer) {
        if (cluster.get(id).isAlive()) {
            cluster.changeFaults(id, faults -> {
                List<Faults.Link> others = faults.getLinksList().stream()
                        .filter(link -> !link.getNode().equals(peer))
                        .toList();
                return faults.clearLinks().addAllLinks(others);
            });
        }
    }
}
