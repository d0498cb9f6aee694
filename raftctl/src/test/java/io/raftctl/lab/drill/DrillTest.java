package io.raftctl.lab.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.raftd.protocol.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the drills (the scripted failure scenarios of {@code raftctl drill}) on in-memory clusters.
 * Each step of a drill checks one claim about the cluster. A correct cluster must pass every step.
 * A faulty cluster must fail the step that is meant to detect the fault.
 */
class DrillTest {
    private final List<StepResult> results = new ArrayList<>();

    private void run(Drill drill, DrillCluster cluster) {
        drill.run(cluster, new DrillRunner(results::add));
    }

    static Stream<Drill> drills() {
        return Drill.all().stream();
    }

    @ParameterizedTest
    @MethodSource("drills")
    void correctClusterSatisfiesEveryClaim(Drill drill) {
        run(drill, new ModelCluster(drill.setup()));
        assertThat(results).hasSizeGreaterThan(4).allMatch(StepResult::holds);
        assertThat(results).extracting(StepResult::claim).doesNotHaveDuplicates();
        assertThat(results)
                .last()
                .extracting(StepResult::claim)
                .isEqualTo("nothing-acknowledged-is-lost");
    }

    @ParameterizedTest
    @MethodSource("drills")
    void detectsLostWrite(Drill drill) {
        DrillCluster forgetful = new ModelCluster(drill.setup()) {
            @Override
            public ClientReply get(String key) {
                return key.equals("before") ? reply(ErrorCode.NOT_FOUND, "") : super.get(key);
            }
        };
        FailedClaim failed = catchThrowableOfType(FailedClaim.class, () -> run(drill, forgetful));
        assertThat(failed).hasMessage("claim nothing-acknowledged-is-lost is false");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "one-leader",
                "two-leaders",
                "old-leader-cannot-commit",
                "no-false-answer",
                "elected-by-a-majority",
                "majority-goes-on",
                "one-leader-again",
                "only-the-uncommitted-is-cut",
                "nothing-acknowledged-is-lost"
            })
    void everySplitBrainClaimDetectsItsFault(String claim) {
        FailedClaim failed = catchThrowableOfType(
                FailedClaim.class, () -> run(Drill.all().get(0), new FaultyCluster(claim)));
        assertThat(failed).hasMessage("claim " + claim + " is false");
        assertThat(results).last().matches(step -> step.claim().equals(claim) && !step.holds());
        assertThat(results.subList(0, results.size() - 1)).allMatch(StepResult::holds);
    }

    @Test
    void rejectsStepWithoutEvidence() {
        DrillRunner runner = new DrillRunner(results::add);
        IllegalArgumentException e = catchThrowableOfType(
                IllegalArgumentException.class,
                () -> runner.step("empty", "does nothing", "all is well", evidence -> {}));
        assertThat(e).hasMessage("there is no evidence for claim empty");
    }

    /**
     * A cluster with one deliberate bug. The bug violates the given claim of the split-brain drill.
     */
    private static final class FaultyCluster extends ModelCluster {
        private final String claim;
        private @Nullable LogLine uncommitted;

        FaultyCluster(String claim) {
            super(SplitBrainDrill.SETUP);
            this.claim = claim;
        }

        private boolean breaks(String name) {
            return claim.equals(name);
        }

        @Override
        public ClientReply put(String key, String value) {
            ClientReply reply = super.put(key, value);
            return breaks("one-leader") ? reply(ErrorCode.UNKNOWN_OUTCOME, "") : reply;
        }

        @Override
        public void partition(List<Set<String>> groups) {
            if (!breaks("two-leaders")) {
                super.partition(groups);
            }
        }

        @Override
        public ClientReply putAt(String node, String key, String value, Duration timeout) {
            ClientReply reply = super.putAt(node, key, value, timeout);
            if (key.equals("split/old")) {
                uncommitted = entry(node, probe().get(0).lastIndex());
                return breaks("no-false-answer") ? reply(ErrorCode.OK, "") : reply;
            }
            boolean lost = key.equals("split/new") && breaks("majority-goes-on");
            return lost ? reply(ErrorCode.NO_QUORUM, "") : reply;
        }

        @Override
        public List<NodeReport> probe() {
            return super.probe().stream().map(this::falsified).toList();
        }

        private NodeReport falsified(NodeReport r) {
            boolean commits = uncommitted != null && breaks("old-leader-cannot-commit");
            boolean strayed = r.id().equals("n5") && breaks("elected-by-a-majority");
            return new NodeReport(
                    r.id(),
                    r.role(),
                    r.term(),
                    strayed ? "n5" : r.votedFor(),
                    r.leader(),
                    r.lastIndex(),
                    commits ? r.lastIndex() : r.commitIndex(),
                    r.appliedIndex());
        }

        @Override
        public void heal() {
            if (!breaks("one-leader-again")) {
                super.heal();
            }
        }

        @Override
        public @Nullable LogLine entry(String node, long index) {
            boolean kept = uncommitted != null
                    && uncommitted.index() == index
                    && node.equals("n2")
                    && breaks("only-the-uncommitted-is-cut");
            return kept ? uncommitted : super.entry(node, index);
        }

        @Override
        public ClientReply get(String key) {
            return key.equals("split/new") && breaks("nothing-acknowledged-is-lost")
                    ? reply(ErrorCode.OK, "1")
                    : super.get(key);
        }
    }
}
