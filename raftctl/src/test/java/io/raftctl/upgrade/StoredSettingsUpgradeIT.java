package io.raftctl.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.e2e.Launchers;
import io.raftd.testing.Ended;
import io.raftd.testing.FreePorts;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades a cluster with TLS by naming only its data directories, and takes a node back. */
@Tag("upgrade")
class StoredSettingsUpgradeIT {
    private static final String DEFINITIONS = """
            set -e
            nodes=n1=$A1,n2=$A2,n3=$A3
            export RAFTCTL_ENDPOINTS=$A1,$A2,$A3 RAFTCTL_TLS=pki/admin
            unset RAFTD_JAVA_OPTS
            old() {
                RAFTD_JAVA_OPTS=-Xmx300m "$OLD/raftd/bin/raftd" $1 --id $2 --listen $3 --data $2 \\
                    --tls pki/$2 --bootstrap $nodes --zone $4
            }
            has() { tr '\\0' '\\n' </proc/$(cat $1/lock)/cmdline | grep -x -e "$2"; }
            """;

    private final Map<String, String> environment = Map.of(
            "OLD", Release.LAST.checkout().toString(),
            "A1", "127.0.0.1:" + FreePorts.one(),
            "A2", "127.0.0.1:" + FreePorts.one(),
            "A3", "127.0.0.1:" + FreePorts.one());

    @TempDir
    private Path directory;

    private String succeed(String script) {
        Ended ended = Launchers.script(directory, environment, DEFINITIONS + script);
        assertThat(ended.exit()).as("%s: %s", script, ended).isZero();
        return ended.out();
    }

    @AfterEach
    void stop() {
        succeed("for node in n1 n2 n3; do raftd stop --data $node; done");
    }

    @Test
    void nodesKeepTheirSettings() {
        succeed("raftctl tls init pki $nodes");
        succeed("old start n1 $A1 a; old start n2 $A2 b; old start n3 $A3 c");
        succeed("raftctl wait healthy; raftctl kv put key value");

        succeed("raftd stop --data n3; raftd start --data n3; raftctl wait healthy");
        succeed("raftctl restart --yes -- raftd restart --data {id}");
        succeed("has n2 --join-only=true; has n2 -Xmx300m; has n3 c");

        succeed("old restart n1 $A1 moved; raftd restart --data n1; has n1 moved");
        assertThat(succeed("raftctl wait healthy; raftctl kv get key")).startsWith("value");
    }
}
