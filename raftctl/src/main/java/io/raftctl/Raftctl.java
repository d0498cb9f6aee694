package io.raftctl;

import io.raftctl.bench.BenchCommand;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import io.raftctl.cli.VersionCommand;
import io.raftctl.cluster.HealthCommand;
import io.raftctl.cluster.StatusCommand;
import io.raftctl.cluster.WaitCommand;
import io.raftctl.dashboard.DashboardCommand;
import io.raftctl.doctor.DoctorCommand;
import io.raftctl.drill.DrillCommand;
import io.raftctl.events.ElectionsCommand;
import io.raftctl.events.EventsCommand;
import io.raftctl.kv.KvCommand;
import io.raftctl.log.LogCommand;
import io.raftctl.member.LeaderCommand;
import io.raftctl.member.MemberCommand;
import io.raftctl.member.ReadLeaseCommand;
import io.raftctl.playground.PlaygroundCommand;
import io.raftctl.recover.RecoverCommand;
import io.raftctl.shell.CompleteCommand;
import io.raftctl.shell.CompletionCommand;
import io.raftctl.shell.ShellCommand;
import io.raftctl.snapshot.SnapshotCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The top-level command, which lists the verbs. A new verb needs one line in {@link #find}. */
public final class Raftctl implements Verb, VerbGroup {
    /**
     * An alias of {@code read-lease}. The help omits the alias, because "lease" means an expiring
     * key in other systems.
     */
    private static final String READ_LEASE_ALIAS = "lease";

    private final Globals globals;

    public Raftctl(Globals globals) {
        this.globals = globals;
    }

    /**
     * Creates the verb that matches, or returns null. The help lists the verbs in this order.
     *
     * <p>This is a chain of ifs because a map of constructor references would load the classes of
     * all verbs at every start.
     */
    private @Nullable Verb find(NameMatcher name) {
        if (name.is("status")) return new StatusCommand(globals);
        if (name.is("health")) return new HealthCommand(globals);
        if (name.is("doctor")) return new DoctorCommand(globals);
        if (name.is("wait")) return new WaitCommand(globals);
        if (name.is("member")) return new MemberCommand(globals);
        if (name.is("leader")) return new LeaderCommand(globals);
        if (name.is("read-lease")) return new ReadLeaseCommand(globals);
        if (name.is("elections")) return new ElectionsCommand(globals);
        if (name.is("events")) return new EventsCommand(globals);
        if (name.is("kv")) return new KvCommand(globals);
        if (name.is("log")) return new LogCommand(globals);
        if (name.is("snapshot")) return new SnapshotCommand(globals);
        if (name.is("recover")) return new RecoverCommand(globals);
        if (name.is("bench")) return new BenchCommand(globals);
        if (name.is("playground")) return new PlaygroundCommand(globals);
        if (name.is("drill")) return new DrillCommand(globals);
        if (name.is("dashboard")) return new DashboardCommand(globals);
        if (name.is("shell")) return new ShellCommand(globals);
        if (name.is("completion")) return new CompletionCommand(globals);
        if (name.is("version")) return new VersionCommand(globals);
        if (name.is("help")) return new HelpCommand(globals);
        if (name.is("__complete")) return new CompleteCommand(globals);
        return null;
    }

    @Override
    public void describe(Syntax syntax) {
        syntax.about("Looks after raftd clusters.");
        syntax.examples(
                "raftctl playground --detach      a cluster of three nodes on this machine",
                "raftctl status                   how it is",
                "raftctl kv put a 1               write",
                "raftctl help exit-codes          what scripts can tell by");
    }

    @Override
    public List<String> names() {
        NameMatcher matchesNothing = new NameMatcher("", new ArrayList<>());
        find(matchesNothing);
        return matchesNothing.tried();
    }

    @Override
    public boolean has(String name) {
        return name.equals(READ_LEASE_ALIAS) || names().contains(name);
    }

    @Override
    public Verb create(String name) {
        String listed = name.equals(READ_LEASE_ALIAS) ? "read-lease" : name;
        return Objects.requireNonNull(find(new NameMatcher(listed, new ArrayList<>())), name);
    }

    /** Matches one name, and records every name that it is compared with. */
    private record NameMatcher(String wanted, List<String> tried) {
        boolean is(String name) {
            tried.add(name);
            return name.equals(wanted);
        }
    }
}
