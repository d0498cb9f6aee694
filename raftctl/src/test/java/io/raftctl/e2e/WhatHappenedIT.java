package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Asks the log of a real cluster what has happened, after the leader of the time has gone. */
class WhatHappenedIT {
    @RegisterExtension
    private final OperatedCluster cluster = new OperatedCluster();

    @Test
    void callersAndCausesOutliveTheFormerLeader() {
        cluster.bootstrap(3);
        cluster.awaitLeader();
        cluster.look("leader", "transfer", "n1");
        cluster.look("kv", "put", "app/key", "v");
        cluster.look("kv", "del", "app/key");
        cluster.look("snapshot", "install", "n2", "--force", "--yes");
        cluster.look("member", "remove", "n3", "--yes");
        cluster.look("leader", "transfer", "n2");
        cluster.look("member", "remove", "n1", "--yes");
        cluster.get("n1").kill();
        cluster.get("n3").kill();
        await().atMost(ProcessCluster.BOUND)
                .untilAsserted(() -> assertThat(
                                cluster.inside("log", "show", "--since", "1h").out())
                        .containsPattern("127[.\\d]+ +del app/key")
                        .containsPattern("127[.\\d]+ +barrier for snapshot install")
                        .containsPattern("127[.\\d]+ +n3 is removed")
                        .containsPattern("127[.\\d]+ +term \\d+ begins: n2 .*; n1 handed over")
                        .containsPattern("127[.\\d]+ +n1 is removed"));
        assertThat(cluster.inside("log", "show", "--type", "members", "--from", "" + lastIndex())
                        .out())
                .containsPattern("127[.\\d]+ +n1 is removed");
    }

    private long lastIndex() {
        return cluster.look("log", "show", "--type", "members", "--last", "1")
                .getAsJsonArray("entries")
                .get(0)
                .getAsJsonObject()
                .get("index")
                .getAsLong();
    }
}
