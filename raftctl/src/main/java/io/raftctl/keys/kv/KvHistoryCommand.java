package io.raftctl.keys.kv;

import com.google.protobuf.ByteString;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.TypedKey;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.output.Column;
import io.raftctl.cli.output.Listing;
import io.raftctl.cli.output.Text;
import io.raftctl.keys.kv.EntryStamps.Stamp;
import io.raftd.client.ClusterClient;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.ChangePage;
import io.raftd.text.Step;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code raftctl kv history}, which lists the changes of one key that are still in the
 * cluster's history.
 */
final class KvHistoryCommand extends Verb {
    private final Value<String> key = syntax.text("KEY", "the key").required();

    /** A change, with the index of the log entry that made it, if that is known. */
    private record Change(
            KeyValue kv, @Nullable Long index, @Nullable Stamp stamp) {
        @Nullable
        Long timeMs() {
            return stamp == null ? null : stamp.timeMs();
        }

        @Nullable
        String time() {
            return stamp == null ? null : Text.clock(stamp.timeMs(), System.currentTimeMillis());
        }

        @Nullable
        String by() {
            return stamp == null ? null : stamp.by();
        }
    }

    KvHistoryCommand() {
        super(Effect.READS_CLUSTER, """
                List the recent changes of a key
                Lists puts and deletes, oldest first. 'raftctl status' shows how far back the
                history reaches. The exit code is 7 if the history contains no changes to the key.
                INDEX is the log entry that made the change; you can pass it to 'raftctl undo
                --index'. TIME and BY are shown only to admins, and only while a node still has that
                entry.
                $ raftctl kv history greeting
                $ raftctl kv history greeting -o json
                """);
    }

    @Override
    protected void run() {
        try (ClusterClient client = globals().clients().forBulk()) {
            list(new KvRequests(globals(), client), new EntryStamps(globals(), client), key.get());
        }
    }

    private void list(KvRequests requests, EntryStamps stamps, String name) {
        ByteString wanted = KvCommand.key(name);
        Listing<Change> listing = globals().output().listing(shape());
        ChangePage first = requests.changes(wanted, 0, 0);
        boolean any = add(listing, first, stamps);
        for (ChangePage page = first; page.getThrough() < first.getRevision(); ) {
            page = requests.changes(wanted, page.getThrough() + 1, page.getSkip());
            globals()
                    .progress()
                    .showIfSlow(
                            page.getThrough() - first.getOldest(),
                            first.getRevision() - first.getOldest(),
                            "Searching revision "
                                    + Math.min(page.getThrough() + 1, first.getRevision()) + " of "
                                    + first.getRevision());
            any |= add(listing, page, stamps);
        }
        if (!any) {
            throw new Failure(
                            ErrorCode.NOT_FOUND,
                            "no changes to '" + name
                                    + "' are retained; the history begins at revision "
                                    + Math.max(1, first.getOldest()))
                    .withNext(Step.run("kv", "get", TypedKey.argument(name)));
        }
        listing.end();
    }

    /** Prints the changes of a page, and returns whether it has any. */
    private static boolean add(Listing<Change> listing, ChangePage page, EntryStamps stamps) {
        if (page.getChangesCount() == 0) {
            return false;
        }
        listing.add(page.getChangesList().stream()
                .map(change -> new Change(
                        KeyValue.of(change.getItem(), page.getRevision()),
                        change.getLogIndex() == 0 ? null : (Long) change.getLogIndex(),
                        page.getMayReadLog() ? stamps.of(change.getLogIndex()) : null))
                .toList());
        return true;
    }

    /** Returns the output layout. A change with version 0 is a deletion. */
    private static Listing.Shape<Change> shape() {
        return new Listing.Shape<>(
                "changes",
                List.of(
                        Column.of("REVISION", c -> c.kv.modRevision()),
                        Column.of("INDEX", Change::index),
                        Column.of("TIME", Change::time),
                        Column.of("BY", Change::by),
                        Column.of("TYPE", c -> ChangeNotice.of(c.kv).word()),
                        Column.of("VERSION", c -> c.kv.version() == 0 ? null : c.kv.version()),
                        Column.narrow("VALUE", c -> c.kv.version() == 0 ? null : c.kv.valueStart()),
                        Column.wide("VALUE", c -> c.kv.version() == 0 ? null : c.kv.valueCell())),
                (json, c) -> ChangeNotice.of(c.kv)
                        .json(json)
                        .put("version", c.kv.version())
                        .put("index", c.index)
                        .time("time", c.timeMs())
                        .put("by", c.by()));
    }
}
