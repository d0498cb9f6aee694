package io.raftctl.keys.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Listing;
import io.raftctl.storage.keys.KeyCursor;
import io.raftctl.storage.past.BackupKeys;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.wire.Item;
import io.raftd.protocol.wire.Scan;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Implements {@code raftctl kv scan}, which lists the keys with a given prefix. It fetches and
 * prints one page at a time.
 */
final class KvScanCommand extends Verb {
    private static final Listing.Shape<KeyValue> SHAPE = new Listing.Shape<>(
            "items",
            List.of(
                    Column.of("KEY", KeyValue::keyText),
                    Column.of("REVISION", KeyValue::modRevision),
                    Column.wide("CREATED", KeyValue::createRevision),
                    Column.of("VERSION", KeyValue::version),
                    Column.narrow("VALUE", KeyValue::valueStart),
                    Column.wide("VALUE", KeyValue::valueCell)),
            KeyValue::json);

    private static final Listing.Shape<KeyValue> KEYS = new Listing.Shape<>(
            "items",
            List.of(Column.of("KEY", KeyValue::keyText)),
            (json, item) -> json.bytes("key", item.key().toByteArray()));

    private final Value<String> prefix = syntax.text("PREFIX", """
            list only keys that start with this text (default: all keys)
            """).orElse("");
    private final Value<Long> limit =
            syntax.number("--limit N", "list at most N keys").orElse(Long.MAX_VALUE);
    private final Flag stale =
            syntax.flag("--stale", "read from any node; the result may be stale");
    private final Flag keysOnly = syntax.flag("--keys-only", "list the keys without their values");
    private final Flag countOnly = syntax.flag("--count-only", "print only the number of keys");
    private final SnapshotOption snapshot = new SnapshotOption(syntax);

    KvScanCommand() {
        super(Effect.READS_CLUSTER, """
                List keys by prefix
                Keys are listed in byte order. The table shortens long values unless you use -o
                wide. It shows an empty value as "".
                A long list is read in pages, all at one revision. The exit code is 7 if that
                revision is compacted before the list is complete.
                %s
                $ raftctl kv scan
                $ raftctl kv scan user/ --limit 10
                $ raftctl kv scan user/ --snapshot backup.snap
                $ raftctl kv scan user/ -o jsonl | jq -r .key
                """.formatted(SnapshotOption.HELP));
    }

    @Override
    protected void run() {
        if (limit.get() < 1) {
            throw Failure.usage("--limit " + limit.get() + " is less than 1")
                    .withNext("omit --limit to list all keys");
        }
        snapshot.checkAbsent(stale.isSet(), null);
        if (countOnly.isSet()) {
            printCount();
            return;
        }
        Listing<KeyValue> listing = globals().output().listing(keysOnly.isSet() ? KEYS : SHAPE);
        Path path = snapshot.path();
        long listed = path == null
                ? listCluster(listing)
                : BackupKeys.read(globals(), path, backup -> listBackup(backup, listing::add));
        listing.end();
        if (listed == 0) {
            KvCommand.explainNoMatch(globals(), prefix.get(), snapshot.words());
        }
    }

    private void printCount() {
        if (keysOnly.isSet() || limit.get() != Long.MAX_VALUE) {
            String other = keysOnly.isSet() ? "--keys-only" : "--limit";
            throw Failure.usage("--count-only cannot be used with " + other)
                    .withNext("omit " + other);
        }
        Path path = snapshot.path();
        long count = path == null
                ? countCluster()
                : BackupKeys.read(globals(), path, backup -> listBackup(backup, page -> {}));
        print(String.valueOf(count), json -> json.put("count", count));
    }

    private long countCluster() {
        try (ClusterClient client = globals().clients().forBulk()) {
            return Branch.total(client, ByteString.copyFromUtf8(prefix.get()), stale.isSet())
                    .keys();
        }
    }

    private long listBackup(BackupKeys backup, Consumer<List<KeyValue>> pages) {
        var keys = backup.keys(KeyRange.prefix(prefix.get().getBytes(UTF_8)));
        long listed = 0;
        while (keys.hasNextPage() && listed < limit.get()) {
            List<KeyValue> page = keys.nextPage().stream()
                    .limit(limit.get() - listed)
                    .map(item -> KeyValue.of(item, backup.revision()))
                    .toList();
            pages.accept(page);
            listed += page.size();
        }
        return listed;
    }

    private long listCluster(Listing<KeyValue> listing) {
        try (ClusterClient client = globals().clients().forBulk()) {
            Scan.Builder scan = Scan.newBuilder()
                    .setPrefix(ByteString.copyFromUtf8(prefix.get()))
                    .setStale(stale.isSet())
                    .setDetail(keysOnly.isSet() ? Scan.Detail.KEYS : Scan.Detail.ITEMS)
                    .setHold(true);
            KeyCursor<Item> keys = KeyCursor.scan(scan, next -> checked(client.scan(next)));
            long left = limit.get();
            while (keys.hasNextPage() && left > 0) {
                scan.setLimit((int) Math.min(left, Integer.MAX_VALUE));
                List<Item> page = keys.nextPage();
                listing.add(items(page, scan.getRevision()));
                left -= page.size();
            }
            return limit.get() - left;
        }
    }

    private Outcome checked(Outcome outcome) {
        if (!outcome.ok()) {
            throw KvFailures.ofRead(outcome, stale.isSet());
        }
        return outcome;
    }

    private static List<KeyValue> items(List<Item> page, long revision) {
        return page.stream()
                .map(item -> new KeyValue(
                        item.getKey(),
                        item.getValue(),
                        item.getCreateRevision(),
                        item.getModRevision(),
                        item.getVersion(),
                        item.hasExpiring() ? (Boolean) item.getExpiring() : null,
                        revision))
                .toList();
    }
}
