package io.raftctl.members;

import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;

import org.jspecify.annotations.Nullable;

/** {@code raftctl feature-level} groups the commands about the cluster's data formats. */
public final class FeatureLevelCommand extends VerbGroup {
    public FeatureLevelCommand() {
        super("""
                Finish an upgrade, and turn on the newest features
                The feature level is the version of the cluster's data formats. 'raftctl status -o
                wide' shows it.
                $ raftctl feature-level raise
                """);
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        return name.is("raise") ? new FeatureLevelRaiseCommand() : null;
    }
}
