package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.access.tls.ExternalTool;
import io.raftctl.access.tls.OpenSslPki;
import io.raftd.fixture.LiveNode;
import io.raftd.testing.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs real nodes with certificates of an operator's own PKI. The tests of a move from etcd take
 * their settings from the page "Coming from etcd".
 */
class OwnCertificatesIT {
    private static final String BOTH = "extendedKeyUsage=serverAuth,clientAuth";
    private static final String CLIENT = "extendedKeyUsage=clientAuth";
    private static final String HERE = "subjectAltName=DNS:localhost,IP:127.0.0.1";

    @RegisterExtension
    final OperatedCluster daemons = new OperatedCluster();

    @TempDir
    private Path directory;

    /** Returns the TOML example in the page's section on certificates. */
    private static String pageConfiguration() throws IOException {
        String page = Files.readString(Launchers.ROOT.resolve("raftctl/docs/etcd.md"));
        Matcher example = Pattern.compile("(?s)## Keep your certificates.*?```toml\n(.*?)```")
                .matcher(page);
        assertThat(example.find()).isTrue();
        return example.group(1);
    }

    /** Translates flags of etcd with the page's table. */
    private static List<String> translate(OpenSslPki pki, String etcdFlags) throws IOException {
        Map<String, String> table = new HashMap<>();
        for (String row : Files.readAllLines(Launchers.ROOT.resolve("raftctl/docs/etcd.md"))) {
            String[] cells = row.replace("`", "").split(" *\\| *", -1);
            if (row.startsWith("| `--") && cells[1].contains("-file")) {
                String[] theirs = cells[1].split(", ", -1);
                String[] ours = cells[2].split(", ", -1);
                for (int i = 0; i < theirs.length; i++) {
                    table.put(theirs[i], ours[i]);
                }
            }
        }
        return Stream.of(etcdFlags.split(" "))
                .map(flag -> flag.split("=", -1))
                .map(flag -> table.get(flag[0]) + "=" + pki.file(flag[1]))
                .toList();
    }

    private List<String> with(List<String> options, String... more) {
        List<String> all = new ArrayList<>(options);
        all.add("--config=" + directory.resolve("raftd.toml"));
        all.addAll(List.of(more));
        return all;
    }

    private void configure(String toml) throws IOException {
        Files.writeString(directory.resolve("raftd.toml"), toml);
    }

    private Ended ctl(List<String> identity, String command) {
        return daemons.inside(Stream.concat(identity.stream(), Stream.of(command.split(" ")))
                .toArray(String[]::new));
    }

    private void awaitOutput(List<String> identity, String command, int exit, String... phrases) {
        await().atMost(ProcessCluster.BOUND).untilAsserted(() -> {
            Ended ended = ctl(identity, command);
            assertThat(ended.exit()).as("%s", ended).isEqualTo(exit);
            assertThat(ended.out() + ended.err())
                    .contains(phrases.length == 0 ? new String[] {""} : phrases);
        });
    }

    private void awaitPut(List<String> identity, String node, String curlOptions, String answer) {
        await().atMost(ProcessCluster.BOUND)
                .untilAsserted(
                        () -> assertThat(put(identity, node, curlOptions)).contains(answer));
    }

    /** Writes a key as one of etcd's clients, and returns the answer. */
    private String put(List<String> identity, String node, String curlOptions) throws IOException {
        return ExternalTool.run(
                directory,
                "curl -sS --noproxy * " + curlOptions + String.join(" ", identity)
                        + " -d {\"key\":\"aw==\"} https://" + daemons.get(node).address()
                        + "/v3/kv/put");
    }

    @Test
    @Tag("gate")
    void kubeadmLayoutMovesOverUnchanged() throws IOException {
        OpenSslPki pki = new OpenSslPki(directory, OpenSslPki.RSA);
        String usage = "keyUsage=critical,digitalSignature,keyEncipherment";
        pki.ca("ca", usage + ",keyCertSign");
        pki.issue(
                "apiserver",
                "ca",
                "/O=system:masters/CN=kube-apiserver-etcd-client",
                usage,
                CLIENT);
        pki.issue("healthcheck", "ca", "/CN=kube-etcd-healthcheck-client", usage, CLIENT);
        pki.issue("unlisted", "ca", "/CN=calico", usage, CLIENT);
        String example = pageConfiguration();
        configure(example.substring(example.indexOf("[roles]")));
        String etcdFlags = "--trusted-ca-file=ca.crt --cert-file=server#.crt --key-file=server#.key"
                + " --peer-trusted-ca-file=ca.crt --peer-cert-file=peer#.crt"
                + " --peer-key-file=peer#.key";
        Map<String, List<String>> flags = new HashMap<>();
        for (int i = 1; i <= 3; i++) {
            pki.issue("server" + i, "ca", "/CN=cp" + i, usage, BOTH, HERE);
            pki.issue("peer" + i, "ca", "/CN=cp" + i, usage, BOTH, HERE);
            flags.put("n" + i, translate(pki, etcdFlags.replace("#", "" + i)));
        }
        daemons.bootstrap(
                3,
                node -> node.setExtraOptions(with(Objects.requireNonNull(flags.get(node.id())))));
        awaitOutput(pki.options("healthcheck", "ca"), "health", 0, "3 of 3");

        for (String node : SecuredCluster.IDS) {
            awaitPut(pki.options("apiserver", "ca"), node, "", "revision");
        }
        awaitPut(pki.options("apiserver", "ca"), "n1", "--tls-max 1.2 ", "revision");
        awaitPut(pki.options("unlisted", "ca"), "n1", "", "etcdserver: permission denied");
        await().atMost(ProcessCluster.BOUND)
                .until(() -> daemons.get("n1")
                        .stderr()
                        .contains("\"calico\" = \"writer\" under [roles]"));
    }

    @Test
    @Tag("gate")
    void separateCasStaySeparate() throws IOException {
        OpenSslPki pki = new OpenSslPki(directory, OpenSslPki.EC);
        pki.ca("peers");
        pki.ca("clients");
        pki.issue("server", "clients", "/CN=etcd", "extendedKeyUsage=serverAuth", HERE);
        pki.issue(
                "app", "clients", "/", CLIENT, "subjectAltName=critical,URI:spiffe://example/app");
        pki.issue("exporter", "clients", "/CN=exporter", BOTH, HERE);
        new OpenSslPki(directory, OpenSslPki.RSA).issue("peer", "peers", "/CN=peer", BOTH, HERE);
        configure("[roles]\n'spiffe://example/app' = 'admin'\n");
        List<String> flags = with(translate(
                pki,
                "--trusted-ca-file=clients.crt --cert-file=server.crt --key-file=server.key"
                        + " --peer-trusted-ca-file=peers.crt --peer-cert-file=peer.crt"
                        + " --peer-key-file=peer.key"));
        daemons.bootstrap(2, node -> node.setExtraOptions(flags));
        List<String> app = pki.options("app", "clients");
        awaitOutput(app, "health", 0, "2 of 2");
        awaitPut(app, "n1", "", "revision");
        awaitPut(app, "n2", "", "revision");
        awaitOutput(pki.options("peer", "clients"), "status", 8, "'peer'", "not signed by a CA");

        // A node that has only a certificate of the clients' CA gets nothing, even once it is
        // added.
        Files.writeString(
                directory.resolve("both.crt"),
                Files.readString(directory.resolve("peers.crt"))
                        + Files.readString(directory.resolve("clients.crt")));
        LiveNode n3 = daemons.add("n3", "--join", daemons.endpoints());
        n3.setExtraOptions(with(pki.options("exporter", "both")));
        n3.start();
        ctl(app, "member add n3 " + n3.address() + " --learner --no-wait -y");
        awaitOutput(
                app, "events --type access -o wide", 0, "'exporter'", "is not signed by a CA in");
        assertThat(ctl(app, "kv get k --stale -e " + n3.address()).exit()).isNotZero();

        n3.stop();
        n3.setExtraOptions(flags);
        n3.start();
        awaitOutput(app, "kv get k --stale -e " + n3.address(), 0);
    }

    @Test
    void healthWarnsOfWhatDoesNotProtectTheNode() throws IOException {
        OpenSslPki pki = new OpenSslPki(directory, OpenSslPki.EC);
        pki.ca("ca", "nameConstraints=critical,permitted;DNS:localhost");
        pki.issue("outside", "ca", "/CN=outside", BOTH, HERE + ",DNS:other.example");
        pki.issue("inside", "ca", "/CN=inside", BOTH, HERE);
        pki.issue("app", "ca", "/O=Example/CN=app", CLIENT);
        List<String> app = pki.options("app", "ca");
        List<String> inside = pki.options("inside", "ca");
        configure("");

        daemons.bootstrap(1, node -> node.setExtraOptions(with(inside, "--tls-min-version=1.3")));
        LiveNode n1 = daemons.get("n1");
        awaitOutput(app, "health", 0);
        awaitOutput(pki.options("outside", "ca"), "status", 8, "name constraints");

        configure("[roles]\napp = 'writer'\ndeny = ['app']\n");
        n1.signal("HUP");
        awaitOutput(inside, "health", 5, "RELOAD_FAILED", "raftd.toml");
        configure("deny = ['ap*']\n");
        n1.signal("HUP");
        awaitOutput(inside, "doctor", 5, "RULE_MATCHES_NOTHING", "'ap*'");
        configure("deny = ['subject=O = Example, CN = app']\n");
        n1.signal("HUP");
        awaitOutput(app, "status", 8, "deny list");
        awaitOutput(inside, "health", 0);
    }
}
