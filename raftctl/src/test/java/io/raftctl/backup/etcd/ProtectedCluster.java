package io.raftctl.backup.etcd;

import io.raftctl.e2e.OperatedCluster;
import io.raftctl.e2e.ProcessCluster;

import java.util.Map;

/** Three daemons with authentication on, as root sees them. */
record ProtectedCluster(OperatedCluster daemons) implements ProcessCluster {
    /** Starts them with the user "app", whose password is "pw", for the keys with a prefix. */
    static ProtectedCluster start(OperatedCluster daemons, String prefix) {
        daemons.bootstrap(3);
        daemons.awaitHealthy();
        daemons.look("role", "add", "app");
        daemons.look("role", "grant-permission", "app", "--prefix", "readwrite", prefix);
        daemons.look("user", "add", "app:pw");
        daemons.look("user", "grant-role", "app", "app");
        daemons.look("user", "add", "root:top");
        daemons.look("auth", "enable", "--yes");
        return new ProtectedCluster(daemons);
    }

    @Override
    public String endpoints() {
        return daemons.endpoints();
    }

    @Override
    public Map<String, String> environment() {
        return Map.of(
                "RAFTCTL_ENDPOINTS",
                endpoints(),
                "RAFTCTL_USER",
                "root",
                "RAFTCTL_PASSWORD",
                "top");
    }
}
