package io.raftctl.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.ChangeMembers.ChangeCase;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests {@code member reconfigure} against a fake cluster. The command replaces the whole set of
 * voters.
 */
class MemberReconfigureCommandTest {
    private final FakeCluster cluster = new FakeCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    private static String list(FakeNode... nodes) {
        return Arrays.stream(nodes)
                .map(node -> node.id() + "=" + node.address())
                .collect(Collectors.joining(","));
    }

    private Result reconfigure(String list, String... more) {
        String[] all = new String[more.length + 3];
        System.arraycopy(new String[] {"member", "reconfigure", list}, 0, all, 0, 3);
        System.arraycopy(more, 0, all, 3, more.length);
        return cluster.cli().run(all);
    }

    private void refused(Result result, int exit, String... words) {
        assertThat(result.exit()).as(result.err()).isEqualTo(exit);
        assertThat(result.err()).contains(words);
        assertThat(result.out()).isEmpty();
    }

    @Test
    void namesLeavingMembersBeforeRemovingThem() {
        String list = list(cluster.node(1));
        refused(
                reconfigure(list),
                2,
                "Make n1 the only voter, and remove n2 and n3 for good?",
                "--yes");
        assertThat(cluster.changes()).isEmpty();
        Result asked = cluster.cli()
                .with("RAFTCTL_STDIN_TTY", "1")
                .stdin("n\n")
                .run("member", "reconfigure", list);
        refused(
                asked,
                1,
                "Now    3 of 3 voters",
                "After  1 of 1 voter up",
                "n2 (voter, " + cluster.node(2).address() + ") is removed for good");
        Result result = reconfigure(list, "--yes");
        assertThat(result.exit()).isZero();
        assertThat(result.out()).startsWith("n1 is the only member now");
        assertThat(cluster.members(true)).containsExactly("n1");
    }

    @Test
    void unchangedConfigurationNeedsNoConfirmation() {
        Result result = reconfigure(list(cluster.node(1), cluster.node(2), cluster.node(3)));
        assertThat(result.exit()).isZero();
        assertThat(result.out()).isEqualTo("unchanged\n");
    }

    @Test
    void addsNewNodesAsLearnersFirst() {
        FakeNode n4 = cluster.start("n4");
        FakeNode n5 = cluster.start("n5");
        Result result = reconfigure(list(cluster.node(1), n4, n5), "-y");
        assertThat(result.exit()).as(result.err()).isZero();
        assertThat(result.out())
                .startsWith("n1, n4 and n5 are the only members now")
                .contains("3 of 3 voters up");
        assertThat(cluster.changes())
                .extracting(ChangeMembers::getChangeCase)
                .containsExactly(
                        ChangeCase.ADD_LEARNER, ChangeCase.ADD_LEARNER, ChangeCase.RECONFIGURE);
        assertThat(cluster.members(true)).containsExactly("n1", "n4", "n5");
    }

    @Test
    void stalledJoinIsPartlyDoneAndResumable() {
        FakeNode n4 = cluster.start("n4");
        FakeNode n5 = cluster.start("n5");
        cluster.lag(n5, 100_000);
        String list = list(cluster.node(1), n4, n5);
        refused(
                reconfigure(list, "-y", "--stall-timeout", "300ms"),
                11,
                "n4 and n5 are learners, not voters yet",
                "n5 made no progress",
                "run this command again");
        assertThat(cluster.members(false)).containsExactly("n4", "n5");
        cluster.lag(n5, 0);
        assertThat(reconfigure(list, "-y").out())
                .startsWith("n1, n4 and n5 are the only members now");
        assertThat(cluster.changes())
                .extracting(ChangeMembers::getChangeCase)
                .containsExactly(
                        ChangeCase.ADD_LEARNER, ChangeCase.ADD_LEARNER, ChangeCase.RECONFIGURE);
    }

    @Test
    void removesUnlistedLearners() {
        FakeNode n4 = cluster.start("n4");
        cluster.cli().run("member", "add", "n4", n4.address(), "--learner");
        Result result =
                reconfigure(list(cluster.node(1), cluster.node(2), cluster.node(3)), "--yes");
        assertThat(result.out()).contains("n1, n2 and n3 are the only members now");
        assertThat(cluster.members(false)).isEmpty();
    }

    @Test
    void dryRunPrintsPlan() {
        FakeNode n4 = cluster.start("n4");
        Result result = reconfigure(list(cluster.node(1), cluster.node(2), n4), "--dry-run");
        assertThat(result.exit()).isZero();
        assertThat(result.out())
                .startsWith("Now    3 of 3")
                .contains("After  3 of 3", "n3 (voter, ");
        assertThat(reconfigure(list(cluster.node(1)), "--dry-run").out()).contains("After  1 of 1");
        assertThat(cluster.changes()).isEmpty();
    }

    @Test
    void planNeedsNoRunningNodes() {
        String list = list(cluster.node(1), cluster.node(2)) + ",n4=127.0.0.1:1";
        String learner = list(cluster.node(3));
        assertThat(reconfigure(list, "--learners", learner, "--dry-run").out()).endsWith("""
                        n4 is added as a learner, at 127.0.0.1:1
                        n4 is promoted to voter
                        n3 is demoted to learner
                        n4 was not checked, because it does not answer yet
                        """);
        assertThat(reconfigure(list, "--dry-run", "-o", "json").out())
                .contains("\"wouldChange\":true", "\"diskId\":null", "\"unchecked\":[\"n4\"]");
        assertThat(cluster.changes()).isEmpty();
    }

    @Test
    void asksBeforeItReplacesAnEmptyDisk() {
        cluster.wipe(cluster.node(3));
        String list = list(cluster.node(1), cluster.node(2), cluster.node(3));
        refused(reconfigure(list), 2, "and discard the old disk of n3?");
        assertThat(reconfigure(list, "-y").out()).contains("n3 rejoins with its new disk");
    }

    @Test
    void ifConfigGuardsTheFirstStepThatChangesSomething() {
        FakeNode n4 = cluster.start("n4");
        cluster.cli().run("member", "add", "n4", n4.address(), "--learner");
        String list = list(cluster.node(1), cluster.node(2), cluster.node(3), cluster.start("n5"));
        refused(reconfigure(list, "--learners", list(n4), "-y", "--if-config", "9"), 6, "not 9");
    }

    @Test
    void newNodeMustAnswerWithListedId() {
        FakeNode n4 = cluster.start("n4");
        refused(
                reconfigure(list(cluster.node(1)) + ",n4=127.0.0.1:1", "-y", "--timeout", "300ms"),
                3,
                "n4 does not answer at 127.0.0.1:1");
        refused(
                reconfigure(list(cluster.node(1)) + ",n5=" + n4.address(), "-y"),
                6,
                "is n4, not n5");
        assertThat(cluster.changes()).isEmpty();
    }

    @Test
    void sendsIfConfigToLeader() {
        refused(reconfigure(list(cluster.node(1)), "-y", "--if-config", "9"), 6, "not 9");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "n1,n9|n9 is not a member, and is not waiting to join",
                "n1,n1|n1 is named twice",
                "h:1|is neither ID nor ID=HOST:PORT",
                "n1=h:1,,n2=h:2|is neither ID nor ID=HOST:PORT",
                "n1=h:1;|is neither ID nor ID=HOST:PORT",
                "n1=h:1;n2=h:2 n1=h:3|n1 is named twice",
                "n1=h:1,|is neither ID nor ID=HOST:PORT",
                "n1=h:1,n1=h:2|n1 is named twice",
                "n1=h:1,n2=h:1|h:1 is named twice",
                "-n=h:1|is not a valid node id",
                "n1=h|has no port"
            })
    void invalidListIsUsageError(String list, String message) {
        Result result = cluster.cli().run("member", "reconfigure", "--yes", "--", list);
        refused(result, 2, message);
    }

    @Test
    void acceptsBlanksAndUrlsInList() {
        String list = list(cluster.node(1), cluster.node(2), cluster.node(3));
        assertThat(reconfigure(list.replace(",", ", ").replace("=", " = http://"))
                        .out())
                .isEqualTo("unchanged\n");
    }
}
