package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Restores the backup of a cluster that has authentication on. */
class ProtectedBackupIT {
    @RegisterExtension
    final OperatedCluster cluster = new OperatedCluster();

    private Cli.Result run(String words) {
        Cli.Result result = new Cli()
                .with("RAFTCTL_ENDPOINTS", cluster.endpoints())
                .with("RAFTCTL_TIMEOUT", "1m")
                .with("RAFTCTL_USER", "root")
                .with("RAFTCTL_PASSWORD", "pw")
                .run(words.split(" ", -1));
        assertThat(result.exit()).as(result.err()).isZero();
        return result;
    }

    @Test
    void warnsIfTheKeysLoseTheirProtection(@TempDir Path temp) {
        cluster.bootstrap(1);
        cluster.awaitHealthy();
        Path file = temp.resolve("b.snap");
        run("kv put pay/key secret");
        run("user add root:pw");
        run("auth enable --yes");
        run("snapshot save " + file);
        assertThat(run("snapshot inspect " + file).out())
                .containsPattern("users +1\n")
                .containsPattern("auth +on\n");
        String whole = "snapshot restore " + file;
        assertThat(run(whole + " --yes").err()).contains("1 user").doesNotContain("no password");

        run("auth disable --yes");
        for (String restore : List.of(whole, whole + " --prefix pay/")) {
            run("kv del pay/key");
            assertThat(run(restore + " --dry-run").out()).contains("no password", "--data-dir");
            Cli.Result done = run(restore + " --yes -o json");
            assertThat(done.err()).contains("1 user", "no password", "--data-dir");
            assertThat(done.json().get("unprotected").getAsBoolean()).isTrue();
        }
    }
}
