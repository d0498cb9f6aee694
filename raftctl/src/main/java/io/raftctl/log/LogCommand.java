package io.raftctl.log;

import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;

import org.jspecify.annotations.Nullable;

/** {@code raftctl log}: groups the subcommands that show, check, compare and repair Raft logs. */
public final class LogCommand extends VerbGroup {
    public LogCommand() {
        super("""
                Read, compare and repair the logs of nodes
                Use --data-dir for the log of a stopped node.
                $ raftctl log show --last 10
                $ raftctl log stats --node n2
                $ raftctl log verify --data-dir /var/lib/raftd
                $ raftctl log compare
                $ raftctl log rebuild --data-dir /var/lib/raftd
                """);
    }

    @Override
    protected String usual() {
        return "show";
    }

    @Override
    protected @Nullable Verb find(NameMatcher name) {
        if (name.is("show")) return new LogShowCommand();
        if (name.is("tail")) return new LogTailCommand();
        if (name.is("stats")) return new LogStatsCommand();
        if (name.is("compare")) return new LogCompareCommand();
        if (name.is("verify")) return new LogVerifyCommand();
        if (name.is("repair")) return new LogRepairCommand();
        if (name.is("rebuild")) return new LogRebuildCommand();
        return null;
    }
}
