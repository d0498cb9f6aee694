package io.raftctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Compares raftctl's help texts and its messages for common usage errors with the expected output,
 * which is stored in transcript files.
 */
class UsageTranscriptTest {
    @Test
    void helpMatchesTranscript() {
        verify("help", """
            --help
            kv --help
            kv help cas
            help
            help options
            help exit-codes
            help recovery
            """);
    }

    @Test
    void everyMistakeGetsAdvice() {
        verify("mistakes", """
            statsu
            frobnicate
            -q
            kv
            leader
            kv gte greeting
            transfer n2
            verify
            help statsu
            get nodes
            delete node n3
            operator raft remove-peer -id n3
            logs -f
            backup
            kv get
            kv put greeting hello world
            kv put flags -Xmx2g
            watch --prefix user/
            kv cas owner alice
            kv cas owner --absent --expect bob alice
            kv cas owner --expect --absent alice
            kv cas owner --expect -- alice
            kv scan --limit 1,000
            kv scan --limit 1 --limit 2
            kv get greeting --stale=yes
            member update n4
            member remove n3 --dryrun
            recover survey
            status n1
            status -w
            events -w
            tui
            status --timout 2s
            status --timeout 5
            status --timeout
            status -o yaml
            status -o jsno
            status -e localhost
            status --port 7001
            status --cluster 9c41e7d2
            playground --nodes 5 up
            statsu -o json
            """);
    }

    private static void verify(String name, String lines) {
        GoldenTranscript transcript = new GoldenTranscript();
        try (FakeCluster cluster = new FakeCluster()) {
            lines.lines().forEach(line -> transcript.run(cluster.cli(), line.split(" ")));
        }
        transcript.verify(name);
    }

    @Test
    void equalsSignBetweenArgumentsGetsTheRightForm() {
        try (FakeCluster cluster = new FakeCluster()) {
            assertThat(cluster.cli().run("kv", "put", "foo=bar").err())
                    .contains("next: raftctl kv put foo bar\n");
        }
    }
}
