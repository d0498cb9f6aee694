package io.raftctl.snapshot;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Interrupts;
import io.raftctl.offline.NewCluster;
import io.raftctl.offline.SnapshotFile;
import io.raftctl.output.Document;
import io.raftctl.output.Json;
import io.raftctl.output.TextPage;
import io.raftd.protocol.Endpoint;
import io.raftd.protocol.NodeId;
import java.nio.file.Path;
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
     */
    record Arguments(Path file, Path directory, String id, String listen, boolean dryRun) {}

    /** Verifies the file, asks for confirmation, creates the directory, and prints the result. */
    static void run(Globals globals, Arguments args) {
        String address = checked(args);
        SnapshotDocument snapshot =
                new SnapshotDocument(args.file.toString(), SnapshotFile.read(args.file));
        NewCluster.checkEmpty(args.directory);
        NewCluster[] created = new NewCluster[1];
        if (!args.dryRun) {
            globals.confirm(
                    "found a new cluster of " + args.id + " alone in " + args.directory,
                    args.file + ": " + snapshot.summary());
            Interrupts.holdOff(() -> created[0] = NewCluster.create(
                    args.file, snapshot.contents(), args.directory, args.id, address));
        }
        globals.output().print(new Report(args, address, snapshot, created[0]));
    }

    private static String checked(Arguments args) {
        try {
            NodeId.parse(args.id);
            Endpoint address = Endpoint.parse(args.listen);
            if (WILDCARDS.contains(address.host())) {
                throw Failure.usage("--listen " + address
                        + " is no address that others can dial; name one" + " that they can");
            }
            return address.toString();
        } catch (IllegalArgumentException e) {
            throw Failure.usage(String.valueOf(e.getMessage()));
        }
    }

    /** The output. {@code created} is null in a dry run. */
    private record Report(
            Arguments args,
            String address,
            SnapshotDocument snapshot,
            @Nullable NewCluster created) implements Document {
        @Override
        public void text(TextPage page) {
            page.line(
                    created == null
                            ? "would found a cluster of " + args.id + " at " + address
                            : "founded cluster " + created.id() + " of " + args.id + " at "
                                    + address);
            page.line("from " + args.file + ": " + snapshot.summary());
            page.line("next:");
            page.line("  raftd --id " + args.id + " --listen " + address + " --data "
                    + args.directory);
            page.line("  others: raftd --join " + address + " ..., then raftctl member add");
        }

        @Override
        public void json(Json json) {
            json.put("changed", created != null)
                    .put("dryRun", args.dryRun)
                    .put("clusterId", created == null ? null : created.id())
                    .object(
                            "parent",
                            () -> json.put("clusterId", snapshot.contents().clusterId())
                                    .put("index", snapshot.contents().index())
                                    .put("term", snapshot.contents().term()))
                    .put("node", args.id)
                    .put("diskId", created == null ? null : created.disk())
                    .put("address", address)
                    .put("dataDir", args.directory.toAbsolutePath().toString())
                    .put("file", args.file.toString())
                    .put("keys", snapshot.contents().keys())
                    .put("sessions", snapshot.contents().sessions())
                    .put("revision", snapshot.contents().revision());
        }
    }
}
