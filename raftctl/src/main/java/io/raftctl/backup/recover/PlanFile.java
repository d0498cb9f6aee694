package io.raftctl.backup.recover;

import io.raftctl.backup.recover.Survivor.MemberInfo;
import io.raftctl.backup.recover.Survivor.Parent;
import io.raftctl.storage.files.InputFile;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The plan for recovering from a loss of quorum. {@code raftctl recover plan} writes this file, and
 * {@code raftctl recover apply} reads it on each host. The components are the keys of the file, so
 * their names and their order must not change.
 *
 * @param clusterId the id of the new cluster
 * @param parent the cluster that has lost its quorum
 * @param chosen the only voter of the new cluster
 * @param others all members of the old cluster except the chosen node
 * @param mayHaveLost whether acknowledged writes may be lost
 */
record PlanFile(
        String clusterId,
        Parent parent,
        MemberInfo chosen,
        List<SurveyedNode> survivors,
        long configIndex,
        List<Half> halves,
        List<MemberInfo> missing,
        List<MemberInfo> others,
        boolean mayHaveLost) {
    private static final String KIND = "plan";

    /**
     * A {@link Survivor} at the time of its survey.
     *
     * @param state its {@link RecoveryPlan#state}, but "sound" for an intact one
     */
    record SurveyedNode(
            String id,
            String diskId,
            String dataDir,
            long lastIndex,
            long lastTerm,
            @Nullable Instant lastTime,
            @Nullable Long snapshotIndex,
            boolean voter,
            String state) {
        private static SurveyedNode of(Survivor survivor, boolean voter) {
            String state = RecoveryPlan.state(survivor);
            return new SurveyedNode(
                    survivor.node(),
                    survivor.diskId(),
                    survivor.dataDir(),
                    survivor.lastIndex(),
                    survivor.lastTerm(),
                    survivor.lastTime(),
                    survivor.snapshotIndex(),
                    voter,
                    state.equals(RecoveryPlan.INTACT) ? "sound" : state);
        }

        boolean damaged() {
            return state.equals(RecoveryPlan.DAMAGED);
        }
    }

    /** The size of a voter set, its majority, and the number of its intact survivors. */
    record Half(long voters, long needed, long sound) {}

    static PlanFile of(RecoveryPlan plan, String clusterId) {
        Survivor chosen = plan.chosen();
        return new PlanFile(
                clusterId,
                new Parent(chosen.clusterId(), chosen.lastIndex(), chosen.lastTerm()),
                Objects.requireNonNull(chosen.member()),
                plan.ranked().stream()
                        .map(s -> SurveyedNode.of(s, plan.isVoter(s)))
                        .toList(),
                chosen.configIndex(),
                plan.halves().stream()
                        .map(h -> new Half(h.voters(), h.needed(), h.intact()))
                        .toList(),
                plan.missing(),
                plan.others(),
                plan.mayHaveLost());
    }

    /** Reads a plan, or fails as described at {@link ChecksummedJson#decode}. */
    static PlanFile read(InputFile file) {
        return ChecksummedJson.decode(KIND, file, fields -> {
            PlanFile plan = fields.as(PlanFile.class);
            var _ = plan.chosenSurvivor();
            return plan;
        });
    }

    /** Returns the text of the file. */
    String encode() {
        return ChecksummedJson.encode(KIND, this);
    }

    SurveyedNode chosenSurvivor() {
        return survivors.stream()
                .filter(this::chooses)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("it does not specify a survivor"));
    }

    boolean chooses(SurveyedNode survivor) {
        return survivor.diskId.equals(chosen.diskId());
    }
}
