package io.raftctl.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.e2e.Launchers;
import io.raftctl.e2e.OperatedCluster;
import io.raftctl.e2e.SecuredCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades a cluster with TLS and users one node at a time. Two programs with the last release's
 * library write throughout: one has a certificate, the other only a password.
 */
@Tag("upgrade")
@Timeout(600)
class SecuredUpgradeIT {
    private static final int SOME_BYTES = 2_000;

    @TempDir
    private Path directory;

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster(Release.LAST.checkout());

    private void oldRaftctl(String line) {
        SecuredCluster secured = new SecuredCluster(daemons, directory, "admin");
        var ended = Launchers.raftctl(
                Release.LAST.checkout(), secured.environment(), List.of(line.split(" ", -1)));
        assertThat(ended.exit()).as("%s: %s", line, ended).isZero();
    }

    private ClientProgram load(String name, String... login) throws Exception {
        Path own = Files.createDirectory(directory.resolve(name));
        String[] arguments = new String[2 + login.length];
        arguments[0] = name;
        arguments[1] = daemons.endpoints();
        System.arraycopy(login, 0, arguments, 2, login.length);
        return new ClientProgram(Release.LAST, ClientLoad.class, own, arguments);
    }

    @Test
    void noClientIsLockedOut() throws Exception {
        SecuredCluster secured = SecuredCluster.prepare(daemons, directory);
        daemons.bootstrap(
                3,
                node -> node.setExtraOptions(List.of(
                        "--tls=" + directory.resolve(node.id()), "--client-certs=optional")));
        secured.awaitHealthy();
        Path pki = directory.resolve("pki");
        Path password = Files.writeString(directory.resolve("password"), "secret");
        oldRaftctl("tls client " + pki + " web --role writer");
        oldRaftctl("user add root --new-password-file " + password);
        oldRaftctl("user add app --new-password-file " + password);
        oldRaftctl("user grant-role app writer");
        oldRaftctl("auth enable --yes");

        try (ClientProgram certified = load("certified", pki.resolve("web").toString());
                ClientProgram user =
                        load("user", pki.resolve("ca.crt").toString(), "app", "secret")) {
            for (String id : List.of("n1", "n2", "n3")) {
                daemons.get(id).stop();
                daemons.get(id).use(Release.CURRENT.checkout());
                daemons.get(id).start();
                secured.awaitAll("healthy", "caught-up=" + id);
                oldRaftctl("leader transfer " + id);
                certified.awaitMore(SOME_BYTES);
                user.awaitMore(SOME_BYTES);
            }
            AcknowledgedWrites acknowledged = new AcknowledgedWrites();
            acknowledged.add(certified.end());
            acknowledged.add(user.end());
            acknowledged.check(secured);
        }
    }
}
