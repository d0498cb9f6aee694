package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftd.storage.file.DirectoryLayout;
import io.raftd.testing.Ended;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Uses a feature for the first time on real nodes that have had only plain writes. */
class FirstUseIT {
    @RegisterExtension
    private final OperatedCluster daemons = new OperatedCluster();

    /** Kills all nodes once they know each other's levels, and starts only some again. */
    private void cutPower(List<String> all, List<String> returning) {
        for (String id : returning) {
            Path levels = daemons.get(id).data().resolve(DirectoryLayout.MEMBER_LEVELS);
            await().atMost(ProcessCluster.BOUND)
                    .until(() -> Files.exists(levels)
                            && Files.readAllLines(levels).size() == all.size() - 1);
        }
        all.forEach(id -> daemons.get(id).kill());
        returning.forEach(id -> daemons.get(id).start());
        daemons.awaitAll("leader");
    }

    @Test
    void quorumTakesTheFirstLockAndThenNamesTheCallers() {
        daemons.bootstrap(3);
        daemons.awaitHealthy();
        assertThat(daemons.look("kv", "put", "plain", "1").get("revision").getAsLong())
                .isOne();
        cutPower(List.of("n1", "n2", "n3"), List.of("n2", "n3"));
        assertThat(daemons.inside("log", "show", "--by", "somebody").err())
                .contains("Some entries name no caller", "kv history --enable");

        daemons.succeed("lock", "nightly", "--", "true");

        daemons.look("kv", "put", "named", "1");
        Ended named = daemons.inside("log", "show", "--prefix", "named");
        assertThat(named.out()).contains("127.0.0.1");
    }

    @Test
    void absentLearnerDoesNotBlockAnUndo() {
        daemons.bootstrap(1);
        daemons.awaitHealthy();
        daemons.look("member", "add", "n2", daemons.join("n2").address(), "--learner");
        daemons.look("kv", "put", "key", "right");
        daemons.look("kv", "put", "key", "wrong");
        String index = daemons.status("n1").get("lastIndex").getAsString();
        cutPower(List.of("n1", "n2"), List.of("n1"));

        daemons.look("undo", index, "--yes");

        assertThat(daemons.inside("kv", "get", "key").out()).isEqualToIgnoringNewLines("right");
    }
}
