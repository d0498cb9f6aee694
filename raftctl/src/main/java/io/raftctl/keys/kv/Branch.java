package io.raftctl.keys.kv;

import com.google.protobuf.ByteString;

import io.raftctl.cli.Failure;
import io.raftctl.cli.output.Text;
import io.raftctl.storage.keys.KeyCursor;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.keys.KeyPath;
import io.raftd.protocol.wire.Page;
import io.raftd.protocol.wire.Scan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The keys that share a prefix up to its next slash, or one key that has none.
 *
 * @param name what follows the prefix
 * @param bytes the size of the keys and their values
 */
public record Branch(ByteString name, long keys, long bytes) {
    public static final Comparator<Branch> LARGEST_FIRST =
            Comparator.comparingLong(Branch::bytes).reversed();

    /** Returns the branches below a prefix, in the order of their names. */
    public static List<Branch> below(ClusterClient client, ByteString prefix, boolean stale) {
        return read(
                client,
                Scan.newBuilder()
                        .setPrefix(prefix)
                        .setStale(stale)
                        .setDetail(Scan.Detail.BRANCHES));
    }

    /** Returns all keys with a prefix as one branch without a name. */
    static Branch total(ClusterClient client, ByteString prefix, boolean stale) {
        return sum(read(
                client,
                Scan.newBuilder().setPrefix(prefix).setStale(stale).setDetail(Scan.Detail.TOTAL)));
    }

    public static Branch sum(List<Branch> branches) {
        return branches.stream().reduce(new Branch(ByteString.EMPTY, 0, 0), Branch::plus);
    }

    private static List<Branch> read(ClusterClient client, Scan.Builder scan) {
        List<Branch> branches = new ArrayList<>();
        for (boolean more = true; more; ) {
            Outcome outcome = client.scan(scan.setHold(true).build());
            Failure.checkInterrupted();
            if (!outcome.ok()) {
                throw KvFailures.ofRead(outcome, scan.getStale());
            }
            Page page = outcome.response().getPage();
            page.getBranchesList()
                    .forEach(each -> add(
                            branches, new Branch(each.getName(), each.getKeys(), each.getBytes())));
            KeyCursor.stayAt(scan, page.getRevision());
            scan.setAfter(page.getLastKey());
            more = page.getMore() && !scan.getAfter().isEmpty();
        }
        return branches;
    }

    private static void add(List<Branch> branches, Branch next) {
        int last = branches.size() - 1;
        if (last >= 0 && branches.get(last).name.equals(next.name)) {
            branches.set(last, branches.get(last).plus(next));
        } else {
            branches.add(next);
        }
    }

    private Branch plus(Branch other) {
        return new Branch(name, keys + other.keys, bytes + other.bytes);
    }

    /** Returns whether this is one key, and no prefix of further ones. */
    public boolean isKey() {
        return name.isEmpty() || name.byteAt(name.size() - 1) != KeyPath.SEPARATOR;
    }

    /** Returns the name as text that is safe to print. The key that equals the prefix has none. */
    public String text() {
        return name.isEmpty() ? "\"\"" : Text.printable(name.toByteArray());
    }

    /** Returns this branch's part of the whole, from 0 to 1. */
    public double shareOf(Branch whole) {
        return whole.bytes == 0 ? 0 : (double) bytes / whole.bytes;
    }
}
