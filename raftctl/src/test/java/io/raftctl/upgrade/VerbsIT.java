package io.raftctl.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.raftctl.e2e.OperatedCluster;
import io.raftctl.e2e.ProcessCluster;
import io.raftd.fixture.LiveNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the last release's raftctl against current nodes, and the current raftctl against nodes of
 * the last release. Exit codes, errors and JSON keys must match a baseline, in which both raftctl
 * and the nodes are from the last release.
 */
@Tag("upgrade")
class VerbsIT {
    /**
     * The raftctl commands to test, one per line. JSON values are compared only for kv commands,
     * because the output of other commands contains varying times and sizes.
     */
    private static final String VERBS = """
            kv put a 1
            kv put a 2
            kv get a
            kv get a --stale
            kv get missing
            kv cas a --expect 2 3
            kv cas a --expect 2 4
            kv cas a --absent 4
            kv cas b --absent 1
            kv cas missing --expect 1 2
            kv cas b --expect-revision 4 2
            kv incr n 5
            kv incr n -7
            kv put text word
            kv incr text
            kv scan
            kv scan a --limit 1
            kv del b
            kv del b
            status
            health
            member list
            member can-stop n1
            member remove missing --yes
            member promote missing
            member demote n1 --dry-run
            member update missing ADDRESS
            leader show
            leader transfer n2
            leader transfer n3
            leader transfer missing
            read-lease show
            read-lease on
            read-lease on
            read-lease off
            log show --last 3
            log show --from 1 --to 2 --node n1
            log show --node missing
            log stats
            log stats --node n2
            log verify
            log compare
            snapshot take
            snapshot take --node missing
            snapshot take --all
            snapshot list
            snapshot save FILE
            snapshot save FILE
            snapshot verify FILE
            snapshot inspect FILE
            kv put late 1
            snapshot restore FILE
            snapshot restore FILE.missing --yes
            snapshot restore FILE --yes
            kv get late
            kv scan
            elections history
            events --type leader_elected
            events --type nonsense
            wait leader healthy voter=n1 member-count=3 caught-up=n2
            wait voter=missing --timeout 500ms
            doctor
            """;

    /** The commands to run after two of the three nodes have been killed. */
    private static final String VERBS_WITHOUT_QUORUM = """
            kv put a 9 --timeout 2s
            kv get a --timeout 2s
            kv get a --stale
            kv del a --timeout 2s
            kv cas a --absent 9 --timeout 2s
            status
            health
            member list
            member remove n1 --yes --timeout 2s
            leader show --timeout 1s
            leader transfer --timeout 2s
            log stats --node n1
            log verify --node n1
            snapshot take --node n1
            snapshot restore FILE --yes --timeout 2s
            wait leader --timeout 1s
            """;

    @TempDir
    private Path directory;

    @RegisterExtension
    final OperatedCluster before = new OperatedCluster(Release.LAST.checkout());

    @RegisterExtension
    final OperatedCluster beforeForToday = new OperatedCluster(Release.LAST.checkout());

    @RegisterExtension
    final OperatedCluster today = new OperatedCluster(Release.CURRENT.checkout());

    /** One release's raftctl and the cluster that it runs against. */
    private record Pair(Release ctl, OperatedCluster nodes) {
        VerbResult run(Path file, String line) {
            String all = (line + " -o json")
                    .replace("ADDRESS", nodes.get("n1").address())
                    .replace("FILE", file.toString());
            return VerbResult.of(ctl.ctl(nodes, all.split(" ", -1)));
        }
    }

    @Test
    @Timeout(1800)
    void commandsGiveTheSameResultsAcrossReleases() {
        List<Pair> pairs = List.of(
                new Pair(Release.LAST, before),
                new Pair(Release.LAST, today),
                new Pair(Release.CURRENT, beforeForToday));
        for (Pair pair : pairs) {
            pair.nodes.bootstrap(3);
            pair.nodes.awaitHealthy();
            pair.nodes.succeed("leader", "transfer", "n1");
        }
        List<String> differences = new ArrayList<>(differences(pairs, VERBS));
        for (Pair pair : pairs) {
            Stream.of("n2", "n3").map(pair.nodes::get).forEach(LiveNode::kill);
            await().atMost(ProcessCluster.BOUND)
                    .until(() -> pair.nodes.status("n1").get("leader").isJsonNull());
        }
        differences.addAll(differences(pairs, VERBS_WITHOUT_QUORUM));
        assertThat(differences).isEmpty();
    }

    private List<String> differences(List<Pair> pairs, String verbs) {
        List<String> differences = new ArrayList<>();
        verbs.lines().forEach(line -> {
            List<VerbResult> answers = IntStream.range(0, pairs.size())
                    .parallel()
                    .mapToObj(i -> pairs.get(i).run(directory.resolve("backup" + i), line))
                    .toList();
            System.out.printf(
                    "%-60s %d %s%n", line, answers.get(0).exit(), answers.get(0).error());
            for (int i = 1; i < pairs.size(); i++) {
                List<String> missing =
                        answers.get(0).missingIn(answers.get(i), line.startsWith("kv "));
                if (!missing.isEmpty()) {
                    differences.add("raftctl %s, of the release of %s: %s"
                            .formatted(line, pairs.get(i).ctl(), missing));
                }
            }
        });
        return differences;
    }
}
