package io.raftctl.log;

import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import java.util.List;

/** {@code raftctl log}: groups the verbs that show, check, compare and repair Raft logs. */
public final class LogCommand implements Verb, VerbGroup {
    private final Globals globals;

    public LogCommand(Globals globals) {
        this.globals = globals;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about("Shows, checks, compares and mends the logs of nodes, running or stopped.");
        syntax.examples(
                "raftctl log show --last 10",
                "raftctl log stats --node n2",
                "raftctl log verify --data-dir /var/lib/raftd",
                "raftctl log compare",
                "raftctl log rebuild --data-dir /var/lib/raftd");
    }

    @Override
    public List<String> names() {
        return List.of("show", "stats", "compare", "verify", "repair", "rebuild");
    }

    @Override
    public Verb create(String name) {
        return switch (name) {
            case "show" -> new LogShowCommand(globals);
            case "stats" -> new LogStatsCommand(globals);
            case "verify" -> new LogVerifyCommand(globals);
            case "compare" -> new LogCompareCommand(globals);
            case "repair" -> new LogRepairCommand(globals);
            case "rebuild" -> new LogRebuildCommand(globals);
            default -> throw new IllegalArgumentException(name);
        };
    }
}
