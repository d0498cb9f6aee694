package io.raftctl.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.ParserSettings;
import io.raftctl.cli.SharedOptions;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.client.ClusterClient;
import io.raftd.keys.KeyRange;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;

/** Implements {@code raftctl export etcd}, the way back from raftd to etcd. */
final class ExportEtcdCommand extends Verb implements Callable<Integer>, ParserSettings {
    private final EtcdOptions options = new EtcdOptions("export");
    private String prefix = "";
    private boolean insecure;
    private boolean dryRun;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Give a running etcd the keys and leases of raftd",
                "Writes the keys that differ, deletes those that only etcd has, and asks for"
                        + " confirmation before it overwrites or deletes. Refuses an etcd whose"
                        + " revision is lower than raftd's, and says how to raise it. Stop the"
                        + " writes to raftd first. --endpoints, --cacert, --cert, --key and --user"
                        + " refer to etcd. --from, --tls and --context refer to raftd.",
                "Exit code 11: raftd has changed meanwhile, or the export has stopped partway.");
        syntax.option("--prefix")
                .label("PREFIX")
                .about("copy and delete only the keys with this prefix")
                .takes(String.class, text -> prefix = text);
        SharedOptions.insecure(syntax).flag(on -> insecure = on);
        syntax.option("--force").about("no effect; see --insecure").flag(_ -> {});
        SharedOptions.dryRun(syntax).about("only compare both sides").flag(on -> dryRun = on);
        globals().fence().describe(syntax);
        syntax.examples(
                "raftctl export etcd --endpoints 127.0.0.1:2379 --dry-run",
                "raftctl export etcd --endpoints etcd1:2379 --cacert ca.pem --from node1:7001");
    }

    @Override
    public void adapt(CommandSpec spec) {
        options.adapt(spec, "--from");
    }

    @Override
    public Integer call() {
        Globals globals = globals();
        KeyRange range = KeyRange.prefix(prefix.getBytes(UTF_8));
        try (EtcdConnection etcd = options.connect(globals);
                ClusterClient client = globals.clients().create(EtcdOptions.TIMEOUT)) {
            ExportTarget target =
                    new ExportTarget(etcd, range, () -> globals.fence().check(client));
            ExportReport report = new EtcdExport(globals, new RaftdSource(client, range), target)
                    .run(prefix.isEmpty(), insecure, dryRun);
            globals.output().print(report);
            report.notes().forEach(globals::warn);
            if (!dryRun) {
                report.latest().checkComplete();
            }
            return 0;
        } catch (Failure e) {
            throw e.checking("that --from names raftd's nodes");
        }
    }
}
