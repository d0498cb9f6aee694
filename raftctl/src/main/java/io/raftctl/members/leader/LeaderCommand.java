package io.raftctl.members.leader;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import io.raftctl.cluster.diagnosis.Assessment;
import io.raftctl.cluster.view.ClusterView;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Step;

import org.jspecify.annotations.Nullable;

/** {@code raftctl leader} groups the commands that show the leader or transfer leadership. */
public final class LeaderCommand extends VerbGroup {
    public LeaderCommand() {
        super("""
                Show the leader or transfer leadership
                $ raftctl leader show
                $ raftctl leader transfer n2
                $ raftctl leader step-down
                """);
    }

    @Override
    protected String usual() {
        return "show";
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        if (name.is("show")) return new LeaderShowCommand();
        if (name.is("transfer")) return new LeaderTransferCommand();
        if (name.is("step-down")) return new LeaderStepDownCommand();
        return null;
    }

    /** Returns the leader's id, or fails if there is no leader. */
    static String required(ClusterView view) {
        if (view.leader() == null) {
            throw new Failure(ErrorCode.NO_LEADER, "no leader")
                    .withDetails(Assessment.of(view).reasonTexts())
                    .withNext(Step.run("doctor"));
        }
        return view.leader();
    }
}
