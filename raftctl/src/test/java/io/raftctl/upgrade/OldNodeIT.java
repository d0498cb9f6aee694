package io.raftctl.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import io.raftctl.e2e.OperatedCluster;
import io.raftd.testing.Ended;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests raftctl commands while n3 still runs an older release. The commands need feature level 2, a
 * set of features that the older release does not support.
 */
@Tag("upgrade")
class OldNodeIT {
    private static final List<String> VERBS = List.of(
            "kv put k v --ttl 1m",
            "kv txn --absent j --put j v",
            "kv del --prefix k -y",
            "kv watch",
            "kv get k --at 1",
            "kv history k",
            "kv history --enable",
            "kv compact 2 -y",
            "kv export --at 1",
            "kv import",
            "lock job -- true",
            "elect job -- true",
            "once job --per 1h -- true");

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster(Release.FIRST.checkout());

    @Test
    void newVerbsNameTheNodeToUpgrade() {
        daemons.bootstrap(3);
        daemons.awaitHealthy();
        daemons.look("kv", "put", "k", "1");
        daemons.look("kv", "put", "k", "2");
        assertRefused("n1, n2 and n3");
        upgrade("n1");
        upgrade("n2");
        for (String leader : List.of("n1", "n3")) {
            daemons.look("leader", "transfer", leader);
            assertRefused("n3");
        }
        assertThat(daemons.look("kv", "get", "k").get("revision").getAsLong()).isEqualTo(2);
        upgrade("n3");
        daemons.look("kv", "put", "k", "3", "--ttl", "1h");
        Ended read = Release.FIRST.ctl(daemons, "kv", "get", "k");
        assertThat(read.out()).isEqualTo("3\n");
    }

    private void upgrade(String id) {
        daemons.get(id).stop();
        daemons.get(id).use(Release.CURRENT.checkout());
        daemons.get(id).start();
        daemons.awaitHealthy();
    }

    private void assertRefused(String nodes) {
        Cli cli = new Cli()
                .with("RAFTCTL_ENDPOINTS", daemons.endpoints())
                .stdin("{\"key\":\"j\",\"value\":\"v\"}");
        for (String verb : VERBS) {
            Cli.Result result = cli.run(verb.split(" ", -1));
            assertThat(result.err())
                    .as(verb)
                    .startsWith("raftctl: " + nodes + " must be upgraded first");
            assertThat(result.exit()).as(verb).isEqualTo(verb.startsWith("kv") ? 6 : 125);
        }
    }
}
