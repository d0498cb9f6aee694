package io.raftctl.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.e2e.OperatedCluster;
import io.raftctl.e2e.SecuredCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades a cluster of the oldest release one node at a time, and then secures it with TLS. */
@Tag("upgrade")
class SecuringIT {
    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster(Release.FIRST.checkout());

    @Test
    void upgradedClusterKeepsItsDataAndRefusesPlainClients(@TempDir Path directory)
            throws IOException {
        daemons.bootstrap(3);
        daemons.awaitHealthy();
        assertThat(Release.FIRST.ctl(daemons, "kv", "put", "old", "value").exit())
                .isZero();
        SecuredCluster secured = SecuredCluster.prepare(daemons, directory);
        assertThat(secured.inside("status").err()).contains("does not use TLS");

        for (String id : List.of("n1", "n2", "n3")) {
            daemons.get(id).stop();
            daemons.get(id).use(Release.CURRENT.checkout());
            daemons.get(id).start();
            daemons.awaitAll("healthy", "caught-up=" + id);
        }
        secured.migrateFromPlain();

        assertThat(secured.succeed("kv", "get", "old").out()).isEqualTo("value\n");
        assertThat(Release.FIRST.ctl(daemons, "kv", "get", "old").exit()).isEqualTo(8);
    }
}
