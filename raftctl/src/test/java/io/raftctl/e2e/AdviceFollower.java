package io.raftctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.annotations.SerializedName;
import io.raftd.protocol.ErrorCode;
import io.raftd.testing.Ended;
import io.raftd.text.ManualAction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A program that repairs a cluster as the manual's page on scripting describes. Of the doctor's
 * output, it knows only the keys in the records below.
 */
record AdviceFollower(ProcessCluster cluster, ManualActions manualActions) {
    private static final int MAX_ROUNDS = 20;
    private static final List<Integer> REFUSALS = Stream.of(
                    ErrorCode.USAGE, ErrorCode.REFUSED, ErrorCode.NOT_FOUND, ErrorCode.MISMATCH)
            .map(ErrorCode::exit)
            .toList();

    private record Report(String health, List<Problem> findings) {}

    private record Problem(String severity, List<Action> steps) {}

    private record Action(
            String kind,
            @SerializedName("deed") @Nullable String manualAction,
            List<String> nodes,
            List<String> arguments) {
        boolean isDue() {
            return kind.equals("next") && (manualAction != null || !arguments.isEmpty());
        }
    }

    /** Follows one finding at a time, until the cluster is healthy and no advice is new. */
    void repair() throws IOException, InterruptedException {
        List<Problem> followed = new ArrayList<>();
        for (int round = 0; ; round++) {
            Ended doctor = cluster.inside("doctor", "-o", "json");
            assertThat(doctor.exit()).as("%s", doctor).isIn(0, ErrorCode.DEGRADED.exit());
            Report report = new Gson().fromJson(doctor.out(), Report.class);

            Optional<Problem> next = report.findings().stream()
                    .filter(problem -> !problem.severity().equals("NOTE"))
                    .filter(problem -> problem.steps().stream().anyMatch(Action::isDue))
                    .min(Comparator.comparingInt(
                            problem -> Collections.frequency(followed, problem)));
            if (report.health().equals("healthy")
                    && next.map(followed::contains).orElse(true)) {
                return;
            }
            assertThat(round).as("after %s: %s", followed, doctor).isLessThan(MAX_ROUNDS);
            if (next.isPresent()) {
                followed.add(next.get());
                follow(next.get().steps());
            }
        }
    }

    private void follow(List<Action> steps) throws IOException, InterruptedException {
        boolean failed = false;
        for (Action step : steps) {
            if (step.kind().equals(failed ? "otherwise" : "next")) {
                String manualAction = step.manualAction();
                failed = manualAction != null
                        && !manualActions.perform(
                                ManualAction.valueOf(manualAction.toUpperCase(Locale.ROOT)),
                                step.nodes());
                if (!failed && !step.arguments().isEmpty()) {
                    failed = !run(step.arguments()) && manualAction == null;
                }
            }
        }
    }

    private boolean run(List<String> arguments) {
        Ended ended = cluster.inside(
                Stream.concat(Stream.of("--yes"), arguments.stream()).toArray(String[]::new));
        assertThat(ended.exit()).as("%s: %s", arguments, ended).isNotIn(REFUSALS);
        return ended.exit() == 0;
    }
}
