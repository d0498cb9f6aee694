package io.raftctl.kv;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.output.Column;
import io.raftctl.output.Listing;
import io.raftctl.output.Text;
import io.raftd.client.ClusterClient;
import io.raftd.text.Phrases;

import java.util.List;
import java.util.concurrent.Callable;

/** Implements {@code raftctl kv du}, which shows what fills the store. */
final class KvDuCommand extends Verb implements Callable<Integer> {
    private String prefix = "";
    private boolean stale;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "Show which prefixes fill the store",
                "Adds up the keys below PREFIX as far as their next '/', and lists the"
                        + " largest branch first. A size counts the bytes of keys and values."
                        + " The state in 'raftctl status' is larger. It is the memory that a node"
                        + " needs for them, and for leases and clients' sessions.");
        syntax.optionalParameter("PREFIX")
                .about("add up only keys that start with this text (default: all keys)")
                .takes(String.class, value -> prefix = value);
        syntax.option("--stale")
                .about("read from any node; the result may be stale")
                .flag(on -> stale = on);
        syntax.examples("raftctl kv du", "raftctl kv du /registry/ -o json");
    }

    @Override
    public Integer call() {
        ByteString start = ByteString.copyFromUtf8(prefix);
        List<Branch> branches;
        try (ClusterClient client = globals().clients().forBulk()) {
            branches = Branch.below(client, start, stale);
        }
        Branch total = Branch.sum(branches);
        Listing<Branch> listing = globals().output().listing(shape(start, total));
        listing.add(branches.stream().sorted(Branch.LARGEST_FIRST).toList());
        listing.end(json -> json.put("keys", total.keys()).put("sizeBytes", total.bytes()));
        if (branches.isEmpty()) {
            KvCommand.explainNoMatch(globals(), prefix, List.of());
        } else if (!globals().format().isJson()) {
            globals()
                    .say(Phrases.count(total.keys(), "key") + ", " + Phrases.size(total.bytes())
                            + " of keys and values");
        }
        return 0;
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
