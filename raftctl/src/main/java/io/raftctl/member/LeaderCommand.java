package io.raftctl.member;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import io.raftd.client.view.ClusterView;
import io.raftd.protocol.ErrorCode;
import java.util.List;

/** {@code raftctl leader} groups the commands that show the leader or transfer leadership. */
public final class LeaderCommand implements Verb, VerbGroup {
    private final Globals globals;

    public LeaderCommand(Globals globals) {
        this.globals = globals;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about("Shows the leader, or hands leadership over.");
        syntax.examples(
                "raftctl leader show", "raftctl leader transfer n2", "raftctl leader step-down");
    }

    @Override
    public List<String> names() {
        return List.of("show", "transfer", "step-down");
    }

    @Override
    public Verb create(String name) {
        return switch (name) {
            case "show" -> new LeaderShowCommand(globals);
            case "transfer" -> new LeaderTransferCommand(globals);
            case "step-down" -> new LeaderStepDownCommand(globals);
            default -> throw new IllegalArgumentException(name);
        };
    }

    /** Returns the leader's id, or fails if there is no leader. */
    static String required(ClusterView view) {
        if (view.leader() == null) {
            throw new Failure(
                    ErrorCode.NO_LEADER,
                    view.reasons().isEmpty()
                            ? "no leader"
                            : "no leader: " + view.reasons().get(0).message());
        }
        return view.leader();
    }
}
