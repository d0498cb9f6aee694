package io.raftctl.members;

import io.raftctl.cli.Deadline;
import io.raftctl.cli.Failure;
import io.raftctl.cli.GeneralSteps;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Interrupts;
import io.raftctl.cli.Job;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ChangeMembers;
import io.raftd.protocol.wire.ChangeMembers.Name;
import io.raftd.protocol.wire.MembersChanged;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Brings new nodes into a cluster. Each node is first added as a learner. After all learners have
 * caught up, a final membership change gives them their intended roles.
 *
 * <p>If the command fails or is interrupted after a first step, that step stays in effect and the
 * exit code is 11 (partly done). Running the same command again resumes the join.
 */
final class JoinProcedure implements Closeable {
    private final ChangeRequester changes;
    private final CatchUp catchUp;
    private final Interrupts interrupts = Interrupts.ofThisThread();
    private final List<Name> learners = new ArrayList<>();

    /** The result of the first step that has changed something. */
    private @Nullable MembersChanged first;

    JoinProcedure(Globals globals, ChangeRequester changes, Duration stallTimeout) {
        this.changes = changes;
        catchUp = new CatchUp(globals, changes.probe(), Job.begin(globals, stallTimeout));
    }

    /**
     * Adds the node as a learner.
     *
     * @param admission the request for that
     */
    MembersChanged admit(ProbedNode joining, ChangeMembers.Builder admission) {
        MembersChanged admitted = step(admission);
        track(joining.name());
        return admitted;
    }

    /** Makes a change that waits for no learner. Returns the result of all steps so far. */
    MembersChanged step(ChangeMembers.Builder change) {
        return step(() -> request(change));
    }

    MembersChanged step(Supplier<MembersChanged> change) {
        MembersChanged done = orPartlyDone(change);
        if (first == null && !done.getUnchanged()) {
            first = done;
        }
        return first == null
                ? done
                : done.toBuilder()
                        .setUnchanged(false)
                        .setBefore(first.getBefore())
                        .build();
    }

    /**
     * Adds a learner to the list of learners to wait for. The learner may have joined during an
     * earlier run of the command.
     */
    void track(Name learner) {
        learners.add(learner);
    }

    /** Waits until all learners have caught up. */
    void await() {
        await(learners);
    }

    /** Waits until these members have caught up. */
    void await(List<Name> members) {
        orPartlyDone(() -> {
            members.forEach(catchUp::await);
            return MembersChanged.getDefaultInstance();
        });
    }

    /**
     * Waits until all learners have caught up, then makes the final change. If the leader refuses
     * the change and a learner has fallen behind again, this method waits for the learner and
     * retries.
     *
     * @return the result of all steps. Its "before" field holds the quorum at the start of this
     *     procedure.
     */
    MembersChanged complete(ChangeMembers.Builder last) {
        return step(() -> onceCaughtUp(last));
    }

    /** Like {@link #complete}, but the leader only checks the change. */
    void check(ChangeMembers.Builder change) {
        orPartlyDone(() -> onceCaughtUp(change.clone().setDryRun(true)));
    }

    /** Like {@link #complete}, for a change that gives only this learner its vote. */
    void promote(Name learner, ChangeMembers.Builder promotion) {
        complete(promotion);
        learners.remove(learner);
    }

    private MembersChanged onceCaughtUp(ChangeMembers.Builder change) {
        while (true) {
            learners.forEach(catchUp::await);
            try {
                changes.lookAgain();
                return request(change);
            } catch (Failure e) {
                if (e.code() != ErrorCode.REFUSED
                        || learners.stream().allMatch(catchUp::isCaughtUp)) {
                    throw e;
                }
            }
        }
    }

    /** The leader makes one change at a time, so a step may have to wait for those of others. */
    private MembersChanged request(ChangeMembers.Builder change) {
        Deadline patience = catchUp.patience();
        while (true) {
            try {
                return changes.request(change);
            } catch (Failure e) {
                if (e.code() != ErrorCode.BUSY || patience.isOver()) {
                    throw e;
                }
            }
        }
    }

    /** Runs a step. Once something has been done, any failure becomes {@code PARTLY_DONE}. */
    private MembersChanged orPartlyDone(Supplier<MembersChanged> step) {
        try {
            return step.get();
        } catch (Failure e) {
            if (learners.isEmpty() && first == null) {
                throw e;
            }
            throw partlyDone(e);
        }
    }

    private Failure partlyDone(Failure cause) {
        String names = Phrases.and(learners.stream().map(Name::getNode).toList());
        String state = learners.size() == 1
                ? " is a learner, not a voter yet"
                : " are learners, not voters yet";
        if (cause.code() == ErrorCode.UNKNOWN_OUTCOME) {
            state = " joined, but the outcome of the last step is unknown";
        }
        List<Step> advice = switch (cause.code()) {
            case REFUSED -> cause.next();
            case WAIT_TIMED_OUT, MISMATCH -> List.of(Step.run("doctor"));
            default -> List.of();
        };
        return Job.partlyDone(
                        learners.isEmpty() ? "the change is not complete" : names + state, cause)
                .withNext(advice)
                .then(GeneralSteps.RUN_AGAIN);
    }

    @Override
    public void close() {
        interrupts.close();
    }
}
