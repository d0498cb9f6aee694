package io.raftctl.health.debug;

import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;

import org.jspecify.annotations.Nullable;

/** {@code raftctl debug}: groups the subcommands that help to report a problem. */
public final class DebugCommand extends VerbGroup {
    public DebugCommand() {
        super("""
                Collect diagnostics for a bug report
                $ raftctl debug bundle support.tar.gz
                """);
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        if (name.is("bundle")) return new DebugBundleCommand();
        return null;
    }
}
