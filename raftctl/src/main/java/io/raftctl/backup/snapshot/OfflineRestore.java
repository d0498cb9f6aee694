package io.raftctl.backup.snapshot;

import io.raftctl.cli.ChangePlan;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.output.Document;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.TextPage;
import io.raftctl.storage.files.InputFile;
import io.raftctl.storage.files.NewCluster;
import io.raftctl.storage.files.NewClusterSource;
import io.raftctl.storage.files.RewindableFile;
import io.raftctl.storage.files.SnapshotFile.Contents;
import io.raftctl.storage.files.StartAdvice;
import io.raftctl.storage.files.StartRevision;
import io.raftctl.storage.past.SnapshotArgument;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.NodeId;
import io.raftd.text.Phrases;
import io.raftd.text.ShellWord;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * {@code raftctl snapshot restore --data-dir}: creates the data directory of a new single-voter
 * cluster from a snapshot file. No node needs to be running.
 */
final class OfflineRestore {
    /** Addresses that a node can listen on but that peers cannot connect to. */
    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::");

    private OfflineRestore() {}

    /**
     * The command-line arguments.
     *
     * @param directory the data directory, which must be absent or empty
     * @param listen the address at which other nodes will reach the voter
     * @param config the voter's configuration file, or null
     * @param bump the value of --bump-revision, or null
     */
    record Arguments(
            SnapshotArgument file,
            Path directory,
            String id,
            String listen,
            @Nullable Path config,
            @Nullable Long bump,
            boolean dryRun) {}

    /** Verifies the file, asks for confirmation, creates the directory, and prints the result. */
    static void run(Globals globals, Arguments args) {
        String address = checked(args);
        try (RewindableFile file = args.file.open(globals)) {
            NewClusterSource source =
                    new NewClusterSource(file, globals.machine().currentTimeMillis(), args.dryRun);
            Contents contents = source.contents();
            NewCluster.checkEmpty(args.directory);
            NewCluster[] created = new NewCluster[1];
            long[] start = {
                StartRevision.of(contents, args.bump, globals.machine().currentTimeMillis())
            };
            ChangePlan plan = new ChangePlan(
                    "Create a new cluster in " + args.directory + "?",
                    consequences(args, address, source));
            plan.carryOut(globals, args.dryRun, () -> {
                // The question may have been open while another cluster was created.
                start[0] = StartRevision.of(
                        contents, args.bump, globals.machine().currentTimeMillis());
                long skipped = start[0] - contents.revision();
                created[0] = NewCluster.create(source, skipped, args.directory, args.id, address);
            });
            globals.output()
                    .print(new Report(args, address, file.input(), source, start[0], created[0]));
        }
    }

    private static long keys(NewClusterSource source) {
        return source.contents().keys() - source.expiredKeys();
    }

    private static String leftOut(NewClusterSource source) {
        long expired = source.expiredKeys();
        return expired == 0 ? "" : ", without " + Phrases.count(expired, "expired key");
    }

    private static List<String> consequences(
            Arguments args, String address, NewClusterSource source) {
        return List.of(
                "Now    " + args.directory + " has no data",
                "After  " + RestoreDocument.state(keys(source), source.contents())
                        + leftOut(source),
                "       " + args.id + " (" + address + ") is the only voter of a new cluster");
    }

    private static String checked(Arguments args) {
        NodeId.parse(args.id);
        Endpoint address = Endpoint.parseStored(Endpoint.parse(args.listen).toString());
        if (WILDCARDS.contains(address.host())) {
            throw Failure.usage("--listen " + address
                            + " is a wildcard address, which other nodes cannot connect to")
                    .withNext("use the name or IP address of this host");
        }
        return address.toString();
    }

    /** The output. {@code created} is null in a dry run. */
    private record Report(
            Arguments args,
            String address,
            InputFile file,
            NewClusterSource source,
            long startRevision,
            @Nullable NewCluster created)
            implements Document {
        @Override
        public void text(TextPage page) {
            if (created == null) {
                consequences(args, address, source).forEach(page::line);
                return;
            }
            page.line("Created cluster " + created.id().substring(0, 8) + " with "
                    + Phrases.count(keys(source), "key") + " from " + file.name()
                    + leftOut(source));
            StartAdvice advice = new StartAdvice(address);
            page.next(advice.withReminder(List.of(
                    advice.start(args.id, args.directory)
                            + (args.config == null ? "" : " --config " + ShellWord.of(args.config)),
                    "then add each remaining node, using a new, empty DIR:",
                    advice.join("ID", "HOST:PORT", "DIR"),
                    advice.add("ID", "HOST:PORT"))));
        }

        @Override
        public void json(Json json) {
            Contents contents = source.contents();
            json.change(args.dryRun, true)
                    .put("clusterId", created == null ? null : created.id())
                    .object(
                            "parent",
                            () -> json.put("clusterId", contents.clusterId())
                                    .put("index", contents.index())
                                    .put("term", contents.term()))
                    .put("node", args.id)
                    .put("diskId", created == null ? null : created.disk())
                    .put("address", address)
                    .put("dataDir", args.directory.toAbsolutePath().toString())
                    .put("file", file.path().toString())
                    .put("keys", keys(source))
                    .put("skippedKeys", source.expiredKeys())
                    .put("sessions", contents.sessions())
                    .put("revision", contents.revision())
                    .put("startRevision", startRevision);
        }
    }
}
