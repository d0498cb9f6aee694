package io.raftctl.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.e2e.OperatedCluster;
import io.raftctl.tls.OpenSslPki;
import io.raftd.testing.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades a cluster whose certificates and rules have the faults that only this release sees. */
@Tag("upgrade")
class OwnCaUpgradeIT {
    @TempDir
    private static Path directory;

    private final OpenSslPki pki = new OpenSslPki(directory, OpenSslPki.EC);
    private final List<String> identity = pki.options("node", "ca");

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster(
            Release.ofLevel(2).checkout(), words("--config " + pki.file("raftd.toml")));

    private String[] words(String more) {
        return Stream.concat(identity.stream(), Stream.of(more.split(" "))).toArray(String[]::new);
    }

    private String run(String command, int exit) {
        Ended ended = daemons.inside(words(command));
        assertThat(ended.exit()).as("%s: %s", command, ended).isEqualTo(exit);
        return ended.out();
    }

    @Test
    void clusterKeepsWorkingAndHealthWarns() throws IOException {
        pki.ca("ca", "extendedKeyUsage=clientAuth", "nameConstraints=permitted;DNS:other.example");
        pki.issue("node", "ca", "/", "subjectAltName=critical,DNS:localhost,IP:127.0.0.1");
        Files.writeString(
                directory.resolve("raftd.toml"), "deny = ['web-*']\n[roles]\n'' = 'admin'\n");
        daemons.bootstrap(3);
        run("wait healthy --timeout 60s", 0);

        for (String id : List.of("n1", "n2", "n3")) {
            daemons.get(id).stop();
            daemons.get(id).use(Release.CURRENT.checkout());
            daemons.get(id).start();
            run("wait healthy caught-up=" + id + " --timeout 60s", 0);
            run("kv put " + id + " upgraded --timeout 60s", 0);
        }
        run("wait healthy --timeout 60s", 0);
        assertThat(run("health -o json", 5))
                .contains("certificate_constraint", "rule_matches_nothing");
    }
}
