package io.raftctl.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.raftctl.backup.BackupKeys;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.cluster.KeyCursor;
import io.raftctl.output.Column;
import io.raftctl.output.Listing;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.keys.KeyRange;
import io.raftd.protocol.wire.Item;
import io.raftd.protocol.wire.Scan;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/**
 * Implements {@code raftctl kv scan}, which lists the keys with a given prefix. It fetches and
 * prints one page at a time.
 */
final class KvScanCommand extends Verb implements Callable<Integer> {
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

    private final SnapshotOption snapshot = new SnapshotOption();
    private String prefix = "";
    private long limit = Long.MAX_VALUE;
    private boolean stale;
    private boolean keysOnly;
    private boolean countOnly;

    @Override
    public void describe(Syntax syntax) {
        syntax.about(
                "List keys by prefix",
                "Keys are listed in byte order. The table shortens long values unless"
                        + " you use -o wide. It shows an empty value as \"\".",
                "A long list is read in pages, all at one revision. The exit code is 7 if the"
                        + " history drops that revision before the list is complete.",
                SnapshotOption.HELP);
        syntax.optionalParameter("PREFIX")
                .about("list only keys that start with this text (default: all keys)")
                .takes(String.class, value -> prefix = value);
        syntax.option("--limit")
                .label("N")
                .about("list at most N keys")
                .takes(Long.class, value -> limit = value);
        syntax.option("--stale")
                .about("read from any node; the result may be stale")
                .flag(on -> stale = on);
        syntax.option("--keys-only")
                .about("list the keys without their values")
                .flag(on -> keysOnly = on);
        syntax.option("--count-only")
                .about("print only the number of keys")
                .flag(on -> countOnly = on);
        snapshot.describe(syntax);
        syntax.examples(
                "raftctl kv scan",
                "raftctl kv scan user/ --limit 10",
                "raftctl kv scan user/ --snapshot backup.snap",
                "raftctl kv scan user/ -o jsonl | jq -r .key");
    }

    @Override
    public Integer call() {
        if (limit < 1) {
            throw Failure.usage("--limit " + limit + " is less than 1")
                    .withNext("omit --limit to list all keys");
        }
        snapshot.checkAbsent(stale, null);
        if (countOnly) {
            return printCount();
        }
        Listing<KeyValue> listing = globals().output().listing(keysOnly ? KEYS : SHAPE);
        Path path = snapshot.path();
        long listed = path == null
                ? listCluster(listing)
                : BackupKeys.read(globals(), path, backup -> listBackup(backup, listing::add));
        listing.end();
        if (listed == 0) {
            KvCommand.explainNoMatch(globals(), prefix, snapshot.words());
        }
        return 0;
    }

    private int printCount() {
        if (keysOnly || limit != Long.MAX_VALUE) {
            String other = keysOnly ? "--keys-only" : "--limit";
            throw Failure.usage("--count-only cannot be used with " + other)
                    .withNext("omit " + other);
        }
        Path path = snapshot.path();
        long count = path == null
                ? countCluster()
                : BackupKeys.read(globals(), path, backup -> listBackup(backup, page -> {}));
        globals().output().print(String.valueOf(count), json -> json.put("count", count));
        return 0;
    }

    private long countCluster() {
        try (ClusterClient client = globals().clients().forBulk()) {
            return Branch.total(client, ByteString.copyFromUtf8(prefix), stale).keys();
        }
    }

    private long listBackup(BackupKeys backup, Consumer<List<KeyValue>> pages) {
        var keys = backup.keys(KeyRange.prefix(prefix.getBytes(UTF_8)));
        long listed = 0;
        while (keys.hasNextPage() && listed < limit) {
            List<KeyValue> page = keys.nextPage().stream()
                    .limit(limit - listed)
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
                    .setPrefix(ByteString.copyFromUtf8(prefix))
                    .setStale(stale)
                    .setDetail(keysOnly ? Scan.Detail.KEYS : Scan.Detail.ITEMS)
                    .setHold(true);
            KeyCursor<Item> keys = KeyCursor.scan(scan, next -> checked(client.scan(next)));
            long left = limit;
            while (keys.hasNextPage() && left > 0) {
                scan.setLimit((int) Math.min(left, Integer.MAX_VALUE));
                List<Item> page = keys.nextPage();
                listing.add(items(page, scan.getRevision()));
                left -= page.size();
            }
            return limit - left;
        }
    }

    private Outcome checked(Outcome outcome) {
        if (!outcome.ok()) {
            throw KvFailures.ofRead(outcome, stale);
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
