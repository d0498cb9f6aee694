package io.raftctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.CommandSpec;

/** Tests that raftctl translates commands typed in the style of etcdctl, Consul or kubectl. */
class ForeignCommandsTest {
    private static final CommandSpec ROOT = CommandSpecs.all();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        members                            | member list
        member ls                          | member list
        operator raft list-peers           | member list
        member rm n3 -yes                  | member remove n3 --yes
        member add n4 --peer-urls=h:1      | member add n4 h:1
        get status                         | kv get status
        get k --print-value-only           | kv get k
        get k --consistency=s              | kv get k --stale
        get --prefix a/ -w json            | kv scan a/ -w json
        kv get -recurse a/                 | kv scan a/
        kv list --prefix=a/                | kv scan a/
        kv ls                              | kv scan
        put k -- --json                    | kv put k -- --json
        kv set get members                 | kv put get members
        del k                              | kv del k
        kv delete k                        | kv del k
        kv rm k                            | kv del k
        kv del -recurse a                  | kv del --prefix a
        compaction 5                       | kv compact 5
        cluster status --json              | status --output=json
        endpoint status --cluster -w table | status -w table
        --endpoint h:1 endpoint health     | --endpoints h:1 health
        members -http-addr=h:1             | member list --endpoints=h:1
        config use-context prod            | context use prod
        config get-contexts                | context list
        context rm prod                    | context remove prod
        lease list                         | leases
        lease timetolive 1f                | leases 1f
        lease revoke 1f                    | leases revoke 1f
        move-leader n2                     | leader transfer n2
        snapshot status f                  | snapshot inspect f
        log show -f --tail 3               | log show --follow --last 3
        log -n 3                           | log show --last 3
        log -f -u n2                       | log show --follow --node n2
        log stats --data d                 | log stats --data-dir d
        events --tail=5 --watch            | events --last=5 --follow
        elections --watch                  | elections watch
        elections --since 1h               | elections history --since 1h
        snapshot install --node n2         | snapshot install n2
        leader transfer --id=n2            | leader transfer n2
        status --every 1s                  | status --interval 1s
        BENCH w1                           | bench W1
        raftctl status                     | status
        kv help get                        | kv get --help
        --version                          | version
        -V                                 | version
        """)
    void translatesLineWithOneMeaning(String typed, String meant) {
        TypedLine line = new TypedLine(ROOT, List.of(typed.split(" ")));
        for (TypedLine next = line; next != null; next = ForeignCommands.translate(next)) {
            line = next;
        }
        assertThat(line).hasToString("raftctl " + meant);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get nodes",
                "delete n3",
                "watch a",
                "kv dle k",
                "kv get k -f",
                "snapshot create",
                "member remove -u n3",
                "member update h:1 --node n2"
            })
    void doesNotTranslateAmbiguousLine(String typed) {
        assertThat(ForeignCommands.translate(new TypedLine(ROOT, List.of(typed.split(" ")))))
                .isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        snapshot create b.snap | next: raftctl snapshot save b.snap
        delete member n3       | next: raftctl member remove n3
        join n4 h:1            | next: raftctl member add n4 h:1
        drain node n1          | next: raftctl member can-stop ID
        lease grant 60         | next: raftctl kv put KEY VALUE --ttl DURATION
        rm -r app/             | next: raftctl kv del KEY
        backup --data-dir n1   | next: raftctl snapshot save FILE
        drain                  | next: raftctl member can-stop ID
        logs                   | next: raftctl member messages
        logs n1                | next: raftctl member messages n1
        messages n1            | next: raftctl member messages n1
        describe n1            | next: raftctl member show n1
        describe node n1       | next: raftctl member show n1
        status n1              | next: raftctl member show n1
        settings               | next: raftctl member settings
        settings n1            | next: raftctl member settings n1
        """)
    void adviceHasTheUsersOwnArguments(String typed, String advice) {
        assertThat(new Cli().run(typed.split(" ")).err()).contains(advice + "\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        start n3         | raftd start
        start n3         | raftctl playground start n3
        stop n3          | raftctl member can-stop n3
        stop n3          | raftd stop
        member stop n3   | raftctl playground kill n3
        restart n3       | raftctl member can-stop n3
        restart n3       | systemctl restart raftd
        member restart a | raftctl member can-stop a
        elect n2         | raftctl leader transfer n2
        elect n2         | raftctl elect LOCK -- CMD...
        leader elect n2  | raftctl leader transfer n2
        """)
    void commandForOneNodeLeadsToWhatDoesIt(String typed, String advice) {
        Cli.Result result = new Cli().run(typed.split(" "));
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains(advice);
    }

    @ParameterizedTest
    @ValueSource(strings = {"elect", "lock n2", "restart echo {id}", "lease show n2"})
    void otherMistakesGetNoAdviceForOneNode(String typed) {
        assertThat(new Cli().run(typed.split(" ")).err())
                .doesNotContain("leader transfer", "can-stop", "kv put");
    }

    @Test
    void helpMentionsTheDaemonAndTheSnapshotsOfNodes() {
        assertThat(new Cli().run("help").out()).contains("raftd start", "take and install");
    }

    @Test
    void runsTranslatedLineAlsoInShell() {
        try (FakeCluster cluster = new FakeCluster()) {
            String members = cluster.cli().run("member", "list").out();
            assertThat(members).contains("n3");
            assertThat(cluster.cli().run("members").out()).isEqualTo(members);
            assertThat(cluster.cli().stdin("member ls\n").run("shell").out()).isEqualTo(members);
            for (String option : List.of("--endpoint=", "-endpoints=", "-http-addr=")) {
                Cli cli = new Cli().with("RAFTCTL_ENDPOINTS", "invalid");
                assertThat(cli.run("member", "list", option + cluster.endpoints())
                                .out())
                        .as(option)
                        .isEqualTo(members);
            }
        }
    }

    @Test
    void showsHelpOfTranslatedVerb() {
        assertThat(new Cli().run("get", "--help").out())
                .startsWith("Usage: raftctl kv get KEY")
                .isEqualTo(new Cli().run("help", "get").out());
    }
}
