package io.raftctl.lab.drill;

import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;

import org.jspecify.annotations.Nullable;

/**
 * The {@code raftctl drill} command. It has one subcommand for each drill, plus {@code list}. A
 * drill disrupts a temporary local cluster and checks how the cluster responds.
 */
public final class DrillCommand extends VerbGroup {
    public DrillCommand() {
        super("""
                Rehearse failures on a test cluster
                Each drill starts a temporary cluster on this machine, causes a failure, and checks
                how the cluster responds. Your own cluster is not used.
                $ raftctl drill list
                $ raftctl drill split-brain
                $ raftctl drill leader-loss -o jsonl
                """);
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        if (name.is("list")) return new DrillListCommand();
        for (Drill drill : Drill.all()) {
            if (name.is(drill.name())) return new DrillRunCommand(drill);
        }
        return null;
    }
}
