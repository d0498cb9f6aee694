package io.raftctl.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftctl.cli.Globals;
import io.raftctl.cli.ParserSettings;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftd.client.ClusterClient;
import io.raftd.keys.KeyRange;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Implements {@code raftctl import etcd}, which copies the keys of a running etcd cluster to raftd.
 * No other subcommand needs the Netty library, so the launcher script adds Netty to the class path
 * only for this subcommand.
 */
final class ImportEtcdCommand extends Verb implements Callable<Integer>, ParserSettings {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final EtcdOptions options = new EtcdOptions();
    private String prefix = "";
    private boolean dryRun;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Copy the keys of a running etcd, and compare both sides",
                "Copies the keys and their leases as they were at one moment. Asks for"
                        + " confirmation before it overwrites a key, and deletes nothing. Stop"
                        + " etcd's clients first, because later writes are not copied. The keys"
                        + " get new revisions in raftd. --endpoints, --cacert, --cert and --key"
                        + " refer to etcd. --to, --tls and --context refer to raftd.");
        syntax.option("--prefix")
                .label("PREFIX")
                .about("copy only the keys with this prefix")
                .takes(String.class, text -> prefix = text);
        syntax.option("--dry-run").about("only compare both sides").flag(on -> dryRun = on);
        syntax.examples(
                "raftctl import etcd --endpoints 127.0.0.1:2379 --dry-run",
                "raftctl import etcd --endpoints etcd1:2379 --cacert ca.pem --to node1:7001");
    }

    @Override
    public void adapt(CommandSpec spec) {
        options.adapt(spec);
    }

    @Override
    public Integer call() {
        Globals globals = globals();
        KeyRange range = KeyRange.prefix(prefix.getBytes(UTF_8));
        try (EtcdConnection etcd = new EtcdConnection(
                        options.reach(
                                globals.timeout(TIMEOUT), globals.connection().dialTimeout()),
                        options.login(globals.console().environment()));
                ClusterClient client = globals.clients().create(TIMEOUT);
                ImportTarget target = new ImportTarget(client, range)) {
            ImportReport report =
                    new EtcdImport(globals, new EtcdSource(etcd, range), target).run(dryRun);
            globals.output().print(report);
            if (!globals.format().isJson()) {
                report.notes().forEach(globals::say);
            }
            return 0;
        }
    }
}
