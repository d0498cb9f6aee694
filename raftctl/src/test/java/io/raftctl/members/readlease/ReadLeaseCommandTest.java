package io.raftctl.members.readlease;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.cli.Cli.Result;
import io.raftctl.cli.FakeCluster;
import io.raftctl.cli.FakeNode.Answer;
import io.raftctl.cli.FakeSettings;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.Lease;
import io.raftd.protocol.wire.Request.OpCase;
import io.raftd.protocol.wire.Response;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code read-lease show}, {@code on} and {@code off} against a fake cluster. */
class ReadLeaseCommandTest {
    private final FakeCluster cluster = new FakeCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    private Result lease(String... words) {
        return cluster.cli()
                .run(Stream.concat(Stream.of("read-lease"), Stream.of(words))
                        .toArray(String[]::new));
    }

    private void refused(Result result, int exit, String... words) {
        assertThat(result.exit()).as(result.err()).isEqualTo(exit);
        assertThat(result.err()).contains(words);
        assertThat(result.out()).isEmpty();
    }

    private static Lease wire(long durationMs, long maxDriftPpm) {
        return Lease.newBuilder()
                .setDurationMs(durationMs)
                .setMaxDriftPpm(maxDriftPpm)
                .build();
    }

    @Test
    void defaultsToOneSecondAndOnePercentDrift() {
        Result on = lease("on");
        assertThat(on.exit()).as(on.err()).isZero();
        assertThat(on.err()).isEmpty();
        assertThat(on.out())
                .isEqualTo(
                        "The read lease is on: 1 s, or 990 ms after allowing for 1% clock drift\n");
        assertThat(cluster.changes())
                .extracting(change -> change.getSetLease().getLease())
                .containsExactly(wire(1000, 10_000));
    }

    @ParameterizedTest
    @CsvSource({
        "10ms, 0.0001%, 10, 1, 9 ms",
        "500ms, 0.05%, 500, 500, 499 ms",
        "2s, 1.5%, 2000, 15000, 1970 ms",
        "10m, 100%, 600000, 1000000, 5m"
    })
    void setsDurationAndDrift(String duration, String drift, long ms, long ppm, String trusted) {
        Result on = lease("on", "--duration", duration, "--max-drift", drift);
        assertThat(on.exit()).as(on.err()).isZero();
        assertThat(on.out()).contains(trusted + " after allowing for " + drift + " clock drift");
        assertThat(on.out().lines())
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
        assertThat(cluster.changes().get(0).getSetLease().getLease()).isEqualTo(wire(ms, ppm));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "--duration|9ms|--duration 9ms is out of range: it must be between 10ms and 10m",
                "--duration|11m|--duration 11m is out of range: it must be between 10ms and 10m",
                "--duration|1|'1' has no unit",
                "--duration|-1s|'-1s' is not a duration",
                "--max-drift|0%|--max-drift 0% is out of range: it must be between"
                        + " 0.0001% and 100%",
                "--max-drift|100.0001%|--max-drift 100.0001% is out of range: it must be between"
                        + " 0.0001% and 100%",
                "--max-drift|0.00001%|'0.00001%' is invalid: it must be a percentage"
                        + " with at most 4",
                "--max-drift|0.01|'0.01' is invalid: it must be a percentage",
                "--max-drift|-1%|'-1%' is invalid: it must be a percentage",
                "--max-drift|1e0%|'1e0%' is invalid: it must be a percentage",
                "--max-drift|.5%|'.5%' is invalid: it must be a percentage",
                "--if-config|-1|--if-config -1 is negative"
            })
    void rejectsInvalidValuesWithoutSendingChange(String option, String value, String message) {
        refused(lease("on", option + "=" + value), 2, message);
        assertThat(cluster.changes()).isEmpty();
    }

    @Test
    void extraArgumentsAreUsageErrors() {
        refused(lease("on", "1s"), 2, "unexpected argument", "'1s'");
        refused(lease("off", "--duration", "1s"), 2, "no option", "--duration");
    }

    @Test
    void sameSettingsAreUnchanged() {
        assertThat(lease("off").out()).isEqualTo("unchanged\n");
        lease("on");
        assertThat(lease("on").out()).isEqualTo("unchanged\n");
        assertThat(lease("on", "--duration", "1000ms", "--max-drift", "1.00%").out())
                .isEqualTo("unchanged\n");
        assertThat(lease("on", "--max-drift", "2%").out())
                .startsWith("The read lease is on: 1 s, or 980 ms after allowing for 2%");
        assertThat(lease("on", "--max-drift", "2%", "--dry-run", "-o", "json").out())
                .isEqualTo("{\"schema\":1,\"changed\":false,\"dryRun\":true,"
                        + "\"wouldChange\":false,\"configIndex\":21,"
                        + "\"lease\":{\"durationMs\":1000,\"maxDriftPpm\":20000,"
                        + "\"trustedMs\":980}}\n");
    }

    @Test
    void turnsLeaseOff() {
        lease("on");
        Result off = lease("off");
        assertThat(off.exit()).as(off.err()).isZero();
        assertThat(off.out())
                .isEqualTo("The read lease is off: each linearizable read needs a quorum\n");
        assertThat(cluster.changes().get(1).hasSetLease()).isTrue();
        assertThat(cluster.changes().get(1).getSetLease().hasLease()).isFalse();
    }

    @Test
    void dryRunChangesNothing() {
        assertThat(lease("on", "--dry-run").out())
                .startsWith("Now    off: each linearizable read needs a quorum\nAfter  on: 1 s");
        lease("on");
        assertThat(lease("off", "--dry-run").out())
                .startsWith("Now    on: 1 s")
                .contains("\nAfter  off");
        assertThat(cluster.changes()).hasSize(1);
        assertThat(lease("show").out()).contains("on     1s");
    }

    @Test
    void printsJson() {
        assertThat(lease("on", "-o", "json").out())
                .isEqualTo("{\"schema\":1,\"changed\":true,\"dryRun\":false,"
                        + "\"wouldChange\":true,\"configIndex\":11,"
                        + "\"lease\":{\"durationMs\":1000,\"maxDriftPpm\":10000,"
                        + "\"trustedMs\":990}}\n");
        assertThat(lease("show", "-o", "json").out())
                .isEqualTo("{\"schema\":1,\"configIndex\":11,\"lease\":{\"durationMs\":1000,"
                        + "\"maxDriftPpm\":10000,\"trustedMs\":990}}\n");
        assertThat(lease("off", "-o", "json").out())
                .isEqualTo("{\"schema\":1,\"changed\":true,\"dryRun\":false,"
                        + "\"wouldChange\":true,\"configIndex\":21,"
                        + "\"lease\":null}\n");
        assertThat(lease("show", "-o", "json").out())
                .isEqualTo("{\"schema\":1,\"configIndex\":21,\"lease\":null}\n");
    }

    @Test
    void showPrintsARow() {
        assertThat(lease("show").out()).isEqualTo("""
                        LEASE  DURATION  MAX-DRIFT  TRUSTED  CONFIG
                        off    -         -          -        1
                        """);
        lease("on", "--duration", "1500ms", "--max-drift", "0.05%");
        assertThat(lease("show").out()).isEqualTo("""
                        LEASE  DURATION  MAX-DRIFT  TRUSTED  CONFIG
                        on     1500ms    0.05%      1499ms   11
                        """);
    }

    @Test
    void showNeedsOneNodeAndNoLeader() {
        lease("on");
        cluster.node(1).close();
        cluster.node(2).close();
        String n3 = cluster.node(3).address();
        assertThat(lease("show", "-e", n3).out()).contains("on     1s");
        cluster.on(
                OpCase.STATUS,
                (node, request, body) -> Answer.of(Response.newBuilder()
                        .setStatus(node.status().clearCluster().clearVoters())));
        refused(lease("show", "-e", n3), 4, "no reachable node belongs to a cluster yet");
        cluster.node(3).close();
        refused(lease("show"), 3, "no node answers");
    }

    @Test
    void warnsAboutShortLease() {
        String remark = "The read lease may expire between heartbeats, which are 100 ms apart\n";
        assertThat(lease("on", "--duration", "299ms").err()).isEqualTo(remark);
        assertThat(lease("on", "--duration", "300ms").err()).isEmpty();
        assertThat(lease("on", "--duration", "20ms", "-q").err()).isEmpty();
        assertThat(lease("on", "--duration", "30ms", "-o", "json").err()).isEmpty();
    }

    @Test
    void judgesTheLeaseByTheLeadersOwnHeartbeat() {
        FakeSettings.slowDown(cluster, "n1", "n2", "n3");
        assertThat(lease("on").err()).contains("heartbeats, which are 3 s apart");
    }

    @Test
    void ifConfigMustMatchCurrentConfiguration() {
        refused(lease("on", "--if-config", "7"), 6, "the current configuration has index 1, not 7");
        assertThat(lease("on", "--if-config", "1").exit()).isZero();
    }

    @Test
    void sendsForceFlagToLeader() {
        lease("on", "--force");
        lease("off");
        assertThat(cluster.changes())
                .extracting(ChangeMembers::getForce)
                .containsExactly(true, false);
    }

    @Test
    void printsRefusalFromLeader() {
        cluster.on(
                OpCase.CHANGE_MEMBERS,
                (node, request, body) ->
                        Answer.failed(ErrorCode.REFUSED, "1 of 3 voters reachable"));
        refused(lease("on"), 6, "1 of 3 voters reachable");
    }

    @ParameterizedTest
    @ValueSource(strings = {"on", "off"})
    void unknownOutcomeExitsWith10(String verb) {
        cluster.on(
                OpCase.CHANGE_MEMBERS,
                (node, request, body) ->
                        Answer.failed(ErrorCode.UNKNOWN_OUTCOME, "leadership was lost"));
        assertThat(lease(verb, "--timeout", "1s").exit()).isEqualTo(10);
    }

    @Test
    void retryOfAppliedChangeReportsUnchanged() {
        cluster.on(OpCase.CHANGE_MEMBERS, (node, request, body) -> {
            cluster.change(node, request, body);
            cluster.on(OpCase.CHANGE_MEMBERS, cluster::change);
            return Answer.failed(ErrorCode.UNKNOWN_OUTCOME, "leadership was lost");
        });
        assertThat(lease("on", "--if-config", "1").out()).isEqualTo("unchanged\n");
    }

    @Test
    void membershipChangeKeepsLease() {
        lease("on");
        assertThat(cluster.cli().run("member", "remove", "n3", "-y").exit()).isZero();
        assertThat(lease("on").out()).isEqualTo("unchanged\n");
    }

    @Test
    void helpStatesClockAssumption() {
        assertThat(lease("on", "--help").out().replaceAll("\\s+", " "))
                .contains(
                        "monotonic clocks",
                        "suspended, or while a virtual machine is paused or migrated",
                        "stale read",
                        "no new leader is elected until the lease expires",
                        "0.0001% to 100% (default 1%)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"show", "on", "off"})
    void everyHelpEndsWithExamples(String verb) {
        Result help = lease(verb, "--help");
        assertThat(help.exit()).isZero();
        assertThat(help.out()).contains("Examples:\n  raftctl read-lease " + verb);
        assertThat(help.out().lines())
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
    }
}
