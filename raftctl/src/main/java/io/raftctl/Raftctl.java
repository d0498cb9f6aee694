package io.raftctl;

import io.raftctl.access.auth.AuthCommand;
import io.raftctl.access.auth.RoleCommand;
import io.raftctl.access.auth.UserCommand;
import io.raftctl.access.context.ContextCommand;
import io.raftctl.access.tls.TlsCommand;
import io.raftctl.backup.etcd.ExportCommand;
import io.raftctl.backup.etcd.ImportCommand;
import io.raftctl.backup.recover.RecoverCommand;
import io.raftctl.backup.snapshot.SnapshotCommand;
import io.raftctl.cli.Verb;
import io.raftctl.cli.VerbGroup;
import io.raftctl.cli.VersionCommand;
import io.raftctl.dashboard.DashboardCommand;
import io.raftctl.health.clients.ClientsCommand;
import io.raftctl.health.debug.DebugCommand;
import io.raftctl.health.doctor.DoctorCommand;
import io.raftctl.health.events.ElectionsCommand;
import io.raftctl.health.events.EventsCommand;
import io.raftctl.health.status.HealthCommand;
import io.raftctl.health.status.StatusCommand;
import io.raftctl.health.status.WaitCommand;
import io.raftctl.keys.kv.KvCommand;
import io.raftctl.keys.lease.LeasesCommand;
import io.raftctl.keys.lock.ElectCommand;
import io.raftctl.keys.lock.LockCommand;
import io.raftctl.keys.lock.LocksCommand;
import io.raftctl.keys.lock.OnceCommand;
import io.raftctl.keys.trace.TraceCommand;
import io.raftctl.lab.bench.BenchCommand;
import io.raftctl.lab.drill.DrillCommand;
import io.raftctl.lab.playground.PlaygroundCommand;
import io.raftctl.log.LogCommand;
import io.raftctl.log.undo.UndoCommand;
import io.raftctl.members.FeatureLevelCommand;
import io.raftctl.members.MemberCommand;
import io.raftctl.members.leader.LeaderCommand;
import io.raftctl.members.readlease.ReadLeaseCommand;
import io.raftctl.members.restart.RestartCommand;
import io.raftctl.shell.CompleteCommand;
import io.raftctl.shell.CompletionCommand;
import io.raftctl.shell.ShellCommand;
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
