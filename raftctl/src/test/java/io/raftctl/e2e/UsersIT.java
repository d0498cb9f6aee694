package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.raftd.client.Login;
import io.raftd.client.api.KeyWatch;
import io.raftd.client.api.Keys;
import io.raftd.client.api.RaftdClient;
import io.raftd.client.api.RaftdException;
import io.raftd.protocol.ErrorCode;
import io.raftd.testing.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Manages users on real clusters, and logs in with raftctl and with the Java client. */
@Timeout(300)
class UsersIT {
    /** Each row has a command, its exit code and a part of its output. */
    private static final String SET_UP = """
        auth enable -y                                   | 6 | user add root
        user add root --no-password                      | 0 | Added the user root
        user add root --no-password                      | 0 | unchanged
        auth enable -y                                   | 6 | locked out
        user passwd root                                 | 2 | without a terminal
        user passwd root --new-password-file DIR/root    | 0 | Changed
        user add app:one --dry-run                       | 0 | Would add the user app
        user get app                                     | 7 | no user 'app'
        user add app:one                                 | 0 | Added the user app
        user add app:one                                 | 0 | unchanged
        user add app:one --dry-run                       | 0 | unchanged
        user add root --new-password-file DIR/root       | 0 | unchanged
        user add app                                     | 7 | already exists
        user add app --no-password                       | 7 | already exists
        user add app:two                                 | 7 | already exists
        role add app                                     | 0 | Added
        role add app                                     | 0 | unchanged
        role grant-permission app read app/ --dry-run    | 0 | app read --prefix app/
        role grant-permission app read app/* --dry-run   | 0 | app read --prefix app/
        role grant-permission app readwrite app/ --prefix | 0 | the prefix 'app/'
        role grant-permission app readwrite /raftctl/locks/job --prefix | 0 | Granted
        role grant-permission app read app/ --prefix     | 2 | That replaces readwrite
        role grant-permission app read b a               | 2 | does not come after
        role grant-permission app read x --from-key      | 0 | from 'x' on
        role grant-permission writer read x              | 6 | built in
        role revoke-permission app app/x -y              | 7 | exactly matches the key
        role revoke-permission app x --from-key -y       | 0 | Revoked read
        role revoke-permission app x --from-key -y       | 0 | unchanged
        user grant-role app ap                           | 7 | no role 'ap'
        user grant-role app app                          | 0 | Granted
        auth enable                                      | 2 | --yes
        auth enable -y                                   | 0 | Authentication is on
        """;

    private static final String AS_ROOT = """
        auth status                    | 0 | on, with 2 users
        user list -o jsonl             | 0 | "name":"root","hasPassword":true,"roles":["root"]
        user add app:one               | 0 | unchanged
        user add app:two               | 7 | already exists
        role list                      | 0 | built-in
        role get app                   | 0 | readwrite  the prefix 'app/'
        user delete root -y            | 6 | auth disable
        wait healthy                   | 0 |
        health                         | 0 | passwords offer little protection
        dashboard --once               | 0 | HEALTHY
        """;

    @TempDir
    private Path directory;

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    private record User(String endpoints, Map<String, String> environment)
            implements ProcessCluster {}

    private User user(String login) {
        return with(daemons, "RAFTCTL_USER", login);
    }

    private static User with(ProcessCluster cluster, String variable, String value) {
        Map<String, String> environment = new HashMap<>(cluster.environment());
        environment.put(variable, value);
        return new User(cluster.endpoints(), environment);
    }

    private void expect(ProcessCluster as, String rows) {
        for (String row : rows.replace("DIR", directory.toString()).lines().toList()) {
            String[] cells = row.split("\\|", -1);
            Ended ended = as.inside(cells[0].strip().split(" ", -1));
            assertThat(ended.exit())
                    .as("%s: %s", row, ended)
                    .isEqualTo(Integer.parseInt(cells[1].strip()));
            assertThat(ended.out() + ended.err()).as(row).contains(cells[2].strip());
        }
    }

    private static void assertDenied(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        RaftdException.class,
                        e -> assertThat(e.code()).isEqualTo(ErrorCode.DENIED));
    }

    @Test
    void usersLogInAcrossAFailoverUntilTheirRightsEnd() throws Exception {
        daemons.bootstrap(3);
        daemons.awaitHealthy();
        Files.writeString(directory.resolve("root"), "\ufeffr00t\r\n");
        expect(daemons, SET_UP);
        User root = user("root:r00t");
        root.awaitAll("caught-up=n1", "caught-up=n2", "caught-up=n3");
        for (String verb : List.of("status", "doctor", "wait leader", "dashboard --once")) {
            expect(daemons, verb + " --timeout 1h | 8 | --user");
            expect(user("root:wrong"), verb + " --timeout 1h | 8 | password is wrong");
        }
        expect(user("root:r00t "), "status | 8 | the password ends in a space");
        expect(user("nobody: x"), "status | 8 | the password starts with a space");
        expect(root, AS_ROOT);
        expect(daemons, "--user app:one snapshot take | 8 | run: raftctl user grant-role app");
        expect(user("app:one"), "user add root:r00t | 8 |");
        aLockPassesOnItsPasswordFile();

        try (RaftdClient app = RaftdClient.connect(daemons.endpoints(), new Login("app", "one"));
                KeyWatch watch = app.watch(Keys.prefix("app/"))) {
            daemons.get(root.awaitLeader()).kill();
            app.put("app/b", "2");
            assertThat(watch.next().events()).hasSize(1);
            assertDenied(() -> app.get("other"));

            root.look("role", "revoke-permission", "app", "app/", "--prefix", "-y");
            assertDenied(watch::next);
            root.look("user", "grant-role", "app", "reader");
            assertThat(app.get("app/b")).isPresent();
            with(root, "RAFTCTL_NEW_PASSWORD", "two").look("user", "passwd", "app");
            assertDenied(() -> app.get("app/b"));
        }
        expect(user("app:two"), "kv get app/b | 0 | 2");
        expect(with(root, "RAFTCTL_NEW_PASSWORD", "new"), "user passwd root | 0 | Changed");
        expect(user("root:new"), """
            user revoke-role app reader -y | 0 | Revoked
            role delete app -y             | 0 | Deleted
            user delete app -y             | 0 | Deleted
            user delete app -y             | 0 | unchanged
            auth disable -y                | 0 | Authentication is off
            """);
        expect(daemons, "kv get app/b | 0 | 2");
    }

    private void aLockPassesOnItsPasswordFile() throws IOException {
        Files.writeString(directory.resolve("app"), "one\n");
        Ended ended = Launchers.script(
                directory,
                daemons.environment(),
                "raftctl --user app --password-file app lock job -- raftctl kv put app/a 1");
        assertThat(ended.exit()).as(ended.err()).isZero();
    }

    @Test
    @Tag("gate")
    void aClientWithOnlyTheCaLogsInThroughARelay() throws Exception {
        SecuredCluster admin = SecuredCluster.prepare(daemons, directory);
        daemons.bootstrap(
                3,
                node -> node.setExtraOptions(List.of(
                        "--tls=" + directory.resolve(node.id()), "--client-certs=optional")));
        admin.awaitHealthy();
        expect(admin, """
            health                                   | 5 | ACCEPTS_ANONYMOUS
            user add root:lost                       | 0 | Added
            auth enable -y                           | 0 | is on
            """);
        with(admin, "RAFTCTL_NEW_PASSWORD", "found").look("user", "passwd", "root");
        await().until(() -> admin.inside("health").exit() == 0);

        User root = with(user("root:found"), "RAFTCTL_CACERT", admin.pki() + "/ca.crt");
        expect(root, "kv put a 1 | 0 |");
        Laptop.needsNamespace();
        try (Laptop laptop =
                new Laptop(directory.resolve("tunnel"), daemons.get("n2").address())) {
            Ended ended = laptop.run(root, "log", "show", "--node", "n3", "--dial-timeout", "20s");
            assertThat(ended.out()).as(ended.err()).contains("user passwd root");
        }
    }
}
