package io.raftctl.backup.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Globals;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftd.client.ClusterClient;
import io.raftd.keys.KeyRange;
import picocli.CommandLine.Model.CommandSpec;

/** Implements {@code raftctl export etcd}, the way back from raftd to etcd. */
final class ExportEtcdCommand extends Verb {
    private final EtcdOptions options = new EtcdOptions("export");
    private final Value<String> prefix = syntax.text(
                    "--prefix PREFIX", "limit the export to keys with this prefix")
            .narrowing()
            .orElse("");
    private final Flag insecure = SharedOptions.insecure(syntax);
    // The manual of 2.0.0 shows this option.
    @SuppressWarnings("UnusedVariable")
    private final Flag force = syntax.flag("--force", "no effect; see --insecure");

    private final Flag dryRun =
            SharedOptions.dryRun(syntax, "compare raftd's data with etcd's, but export nothing");

    ExportEtcdCommand() {
        super(Effect.CHANGES_KEYS, """
                Copy raftd's keys and leases to a running etcd
                Writes the keys that differ, deletes those that only etcd has, and asks for
                confirmation before it overwrites or deletes. Stop all writes to raftd first.
                If etcd's revision is lower than raftd's, the command exports nothing, and explains
                how to raise etcd's revision.
                --endpoints, --cacert, --cert, --key and --user refer to etcd. --from, --tls and
                --context refer to raftd.
                Exit code 11: raftd's data changed during the export, or the export stopped partway.
                $ raftctl export etcd --endpoints 127.0.0.1:2379 --dry-run
                $ raftctl export etcd --endpoints etcd1:2379 --cacert ca.pem --from node1:7001
                """);
    }

    @Override
    protected void adapt(CommandSpec spec) {
        options.adapt(spec, "--from");
    }

    @Override
    protected void run() {
        Globals globals = globals();
        KeyRange range = KeyRange.prefix(prefix.get().getBytes(UTF_8));
        try (EtcdConnection etcd = options.connect(globals);
                ClusterClient client = globals.clients().create(EtcdOptions.TIMEOUT)) {
            ExportTarget target =
                    new ExportTarget(etcd, range, () -> globals.fence().check(client));
            ExportReport report = new EtcdExport(globals, new RaftdSource(client, range), target)
                    .run(prefix.get().isEmpty(), insecure.isSet(), dryRun.isSet());
            globals.output().print(report);
            report.notes().forEach(globals::warn);
            if (!dryRun.isSet()) {
                report.latest().checkComplete();
            }
        } catch (Failure e) {
            throw e.checking("that --from lists raftd's nodes");
        }
    }
}
