package io.raftctl;

import io.raftctl.auth.AuthCommand;
import io.raftctl.auth.RoleCommand;
import io.raftctl.auth.UserCommand;
import io.raftctl.bench.BenchCommand;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import io.raftctl.cli.VersionCommand;
import io.raftctl.clients.ClientsCommand;
import io.raftctl.context.ContextCommand;
import io.raftctl.dashboard.DashboardCommand;
import io.raftctl.debug.DebugCommand;
import io.raftctl.doctor.DoctorCommand;
import io.raftctl.drill.DrillCommand;
import io.raftctl.etcd.ExportCommand;
import io.raftctl.etcd.ImportCommand;
import io.raftctl.events.ElectionsCommand;
import io.raftctl.events.EventsCommand;
import io.raftctl.kv.KvCommand;
import io.raftctl.leader.LeaderCommand;
import io.raftctl.lease.LeasesCommand;
import io.raftctl.lock.ElectCommand;
import io.raftctl.lock.LockCommand;
import io.raftctl.lock.LocksCommand;
import io.raftctl.lock.OnceCommand;
import io.raftctl.log.LogCommand;
import io.raftctl.member.FeatureLevelCommand;
import io.raftctl.member.MemberCommand;
import io.raftctl.playground.PlaygroundCommand;
import io.raftctl.readlease.ReadLeaseCommand;
import io.raftctl.recover.RecoverCommand;
import io.raftctl.restart.RestartCommand;
import io.raftctl.shell.CompleteCommand;
import io.raftctl.shell.CompletionCommand;
import io.raftctl.shell.ShellCommand;
import io.raftctl.snapshot.SnapshotCommand;
import io.raftctl.status.HealthCommand;
import io.raftctl.status.StatusCommand;
import io.raftctl.status.WaitCommand;
import io.raftctl.tls.TlsCommand;
import io.raftctl.trace.TraceCommand;
import io.raftctl.undo.UndoCommand;
import java.time.Clock;
import org.jspecify.annotations.Nullable;

/**
 * The top-level command. It lists the subcommands, which are called verbs. A new verb needs one
 * line in {@link #find}.
 */
public final class Raftctl extends VerbGroup {
    @Override
    protected @Nullable Verb find(NameMatcher name) {
        name.heading("Daily use");
        if (name.is("status")) return new StatusCommand();
        if (name.is("doctor")) return new DoctorCommand();
        if (name.is("dashboard")) return new DashboardCommand();
        if (name.is("elections")) return new ElectionsCommand();
        if (name.is("log")) return new LogCommand();
        if (name.is("kv")) return new KvCommand();
        if (name.is("lock")) return new LockCommand();
        if (name.is("member")) return new MemberCommand();
        if (name.is("leader")) return new LeaderCommand();
        if (name.is("restart")) return new RestartCommand();
        if (name.is("snapshot")) return new SnapshotCommand();
        if (name.is("playground")) return new PlaygroundCommand();

        name.heading("Look closer");
        if (name.is("health")) return new HealthCommand();
        if (name.is("events")) return new EventsCommand();
        if (name.is("clients")) return new ClientsCommand();
        if (name.is("trace")) return new TraceCommand();
        if (name.is("debug")) return new DebugCommand();
        if (name.is("wait")) return new WaitCommand();

        name.heading("Keys and jobs");
        if (name.is("elect")) return new ElectCommand();
        if (name.is("once")) return new OnceCommand(Clock.systemUTC());
        if (name.is("locks")) return new LocksCommand();
        if (name.is("leases")) return new LeasesCommand();
        if (name.is("undo")) return new UndoCommand();
        if (name.is("import")) return new ImportCommand();
        if (name.is("export")) return new ExportCommand();

        name.heading("Administer");
        if (name.is("tls")) return new TlsCommand();
        if (name.is("user")) return new UserCommand();
        if (name.is("role")) return new RoleCommand();
        if (name.is("auth")) return new AuthCommand();
        if (name.is("feature-level")) return new FeatureLevelCommand();
        if (name.is("read-lease")) return new ReadLeaseCommand();
        if (name.is("recover")) return new RecoverCommand();

        name.heading("Rehearse");
        if (name.is("drill")) return new DrillCommand();
        if (name.is("bench")) return new BenchCommand();

        name.heading("Use raftctl");
        if (name.is("context")) return new ContextCommand();
        if (name.is("shell")) return new ShellCommand();
        if (name.is("completion")) return new CompletionCommand();
        if (name.is("version")) return new VersionCommand();
        if (name.is("help")) return new HelpCommand();
        if (name.is("__complete")) return new CompleteCommand();
        return null;
    }

    public Raftctl() {
        super("""
                Inspect and manage raftd clusters
                $ raftctl playground --detach
                $ raftctl status
                $ raftctl help member add
                """);
    }
}
