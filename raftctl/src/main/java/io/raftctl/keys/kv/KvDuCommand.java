package io.raftctl.keys.kv;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Listing;
import io.raftctl.cli.output.Text;
import io.raftd.client.ClusterClient;
import io.raftd.text.Phrases;

import java.util.List;

/** Implements {@code raftctl kv du}, which shows what fills the store. */
final class KvDuCommand extends Verb {
    private final Value<String> prefix = syntax.text("PREFIX", """
            count only keys that start with this text (default: all keys)
            """).orElse("");
    private final Flag stale =
            syntax.flag("--stale", "read from any node; the result may be stale");

    KvDuCommand() {
        super(Effect.READS_CLUSTER, """
                Show which prefixes use the most space
                Groups the keys below PREFIX by their next path segment (up to '/'), and lists the
                largest group first. Sizes count the bytes of keys and values. The state size in
                'raftctl status' is larger, because it counts all the memory that a node needs for
                keys, leases and client sessions.
                $ raftctl kv du
                $ raftctl kv du /registry/ -o json
                """);
    }

    @Override
    protected void run() {
        ByteString start = ByteString.copyFromUtf8(prefix.get());
        List<Branch> branches;
        try (ClusterClient client = globals().clients().forBulk()) {
            branches = Branch.below(client, start, stale.isSet());
        }
        Branch total = Branch.sum(branches);
        Listing<Branch> listing = globals().output().listing(shape(start, total));
        listing.add(branches.stream().sorted(Branch.LARGEST_FIRST).toList());
        listing.end(json -> json.put("keys", total.keys()).put("sizeBytes", total.bytes()));
        if (branches.isEmpty()) {
            KvCommand.explainNoMatch(globals(), prefix.get(), List.of());
        } else if (!globals().format().isJson()) {
            globals()
                    .say(Phrases.count(total.keys(), "key") + ", " + Phrases.size(total.bytes())
                            + " of keys and values");
        }
    }

    private static Listing.Shape<Branch> shape(ByteString prefix, Branch total) {
        return new Listing.Shape<>(
                "branches",
                List.of(
                        Column.of(
                                "PREFIX",
                                branch -> Text.printable(
                                        prefix.concat(branch.name()).toByteArray())),
                        Column.of("KEYS", Branch::keys),
                        Column.of("SIZE", branch -> Text.size(branch.bytes())),
                        Column.of(
                                "SHARE", branch -> Math.round(100 * branch.shareOf(total)) + "%")),
                (json, branch) -> json.bytes(
                                "prefix", prefix.concat(branch.name()).toByteArray())
                        .put("isKey", branch.isKey())
                        .put("keys", branch.keys())
                        .put("sizeBytes", branch.bytes()));
    }
}
