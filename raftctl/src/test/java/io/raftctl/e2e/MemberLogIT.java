package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Reads changes of members from a log that has lost the entry which named them before. */
@Tag("gate")
class MemberLogIT {
    @RegisterExtension
    private final OperatedCluster cluster =
            new OperatedCluster("--keep-log=0s", "--segment-size=1MiB");

    @Test
    void snapshotSuppliesTheMembersBeforeAChange() {
        cluster.bootstrap(1);
        cluster.awaitLeader();
        String value = "v".repeat(500_000);
        await().atMost(ProcessCluster.BOUND).until(() -> {
            IntStream.range(0, 20).forEach(i -> cluster.look("kv", "put", "k", value));
            cluster.look("snapshot", "take");
            return cluster.inside("log", "show", "--to", "1").err().contains("compacted");
        });
        cluster.look("kv", "put", "k", "v");
        cluster.look("member", "add", "n2", cluster.join("n2").address(), "--learner");

        assertThat(cluster.inside("log", "show", "--last", "2").out())
                .contains("add n2 as a learner");
        cluster.get("n1").stop();
        assertThat(cluster.inside(
                                "log",
                                "show",
                                "--data-dir",
                                cluster.get("n1").data().toString())
                        .out())
                .contains("add n2 as a learner");
    }
}
