package io.raftctl.keys.kv;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.storage.keys.KeyCursor;
import io.raftd.client.ChangeFeed;
import io.raftd.client.api.CompactedException;
import io.raftd.client.api.KeyEvent;
import io.raftd.client.api.KeyItem;
import io.raftd.client.api.KeyListing;
import io.raftd.client.api.KeyWatch;
import io.raftd.client.api.Keys;
import io.raftd.client.api.RaftdClient;
import io.raftd.client.api.RaftdException;
import io.raftd.client.api.TxnOp;
import io.raftd.client.api.WatchBatch;
import io.raftd.client.api.WatchOptions;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Fetches the data for {@code raftctl kv watch} and passes it to a handler. The reader lists the
 * existing keys that have a given prefix, and then follows their changes. After its first contact
 * with the cluster, it keeps retrying during any outage.
 */
final class WatchReader {
    /** How often the reader looks whether the nodes refuse its watch. */
    private static final Duration REFUSAL_CHECK = Duration.ofMillis(500);

    private final Globals globals;
    private final RaftdClient client;
    private final Keys keys;
    private final WatchHandler handler;
    private WatchPlace place;
    private boolean refused;

    /**
     * Contacts the cluster. The reader starts by listing the existing keys, unless the caller sets
     * another starting position.
     */
    WatchReader(Globals globals, RaftdClient client, String prefix, WatchHandler handler) {
        this.globals = globals;
        this.client = client;
        this.handler = handler;
        keys = Keys.prefix(prefix);
        place = present();
    }

    private WatchPlace present() {
        // Get the current revision by opening a watch. Unlike a read, a watch makes the cluster
        // keep a history of all later changes.
        try (KeyWatch watch = client.watch(keys)) {
            return new WatchPlace(
                    client.cluster().orElseThrow().toString(), watch.startRevision(), true, 0);
        }
    }

    void skipPresentKeys() {
        place = place.afterAllOf(place.revision());
    }

    void startAt(long revision) {
        if (revision > place.revision() + 1) {
            globals.say("Waiting for revision " + revision + "; the newest is " + place.revision());
        }
        place = place.afterAllOf(revision - 1);
    }

    void resume(WatchPlace saved) {
        if (saved.cluster().equals(place.cluster()) && saved.revision() <= place.revision() + 1) {
            place = saved;
        } else {
            resync("The saved position is from another cluster");
        }
    }

    /**
     * Runs until an error occurs or the thread is interrupted.
     *
     * @param mayResync what to do if a needed change is no longer in the cluster's history: true to
     *     start again with the existing keys, and false to fail
     */
    void run(boolean mayResync) throws InterruptedException {
        while (true) {
            try {
                handler.flush(place);
                if (place.listing()) {
                    list();
                }
                follow();
            } catch (CompactedException e) {
                if (!mayResync) {
                    throw KvFailures.compacted(place.revision(), e.oldestRevision())
                            .withNext("use --initial to start with the current keys, or --from "
                                    + e.oldestRevision());
                }
                resync("Revision " + place.revision() + " is no longer retained");
            }
        }
    }

    private void resync(String reason) {
        if (!globals.format().isJson()) {
            globals.say(reason + "; starting again with the current keys");
        }
        place = persistently(this::present);
        handler.accept(ChangeNotice.mark(ChangeNotice.Type.RESYNC, place.revision()), place);
    }

    private void list() {
        long revision = place.revision();
        long skip = place.handled();
        KeyCursor<KeyItem> cursor = new KeyCursor<>(last -> {
            TxnOp.Read read =
                    TxnOp.get(last == null ? keys : keys.after(last.key())).at(revision);
            KeyListing page = persistently(() -> client.page(read));
            return new KeyCursor.Page<>(page.items(), page.more());
        });
        while (cursor.hasNextPage()) {
            for (KeyItem item : cursor.nextPage()) {
                if (skip-- <= 0) {
                    pass(ChangeNotice.of(item), place.afterOneOf(revision));
                }
            }
            if (!cursor.hasNextPage()) {
                pass(
                        ChangeNotice.mark(ChangeNotice.Type.SYNCED, revision),
                        place.afterAllOf(revision));
            }
            handler.flush(place);
        }
    }

    private void follow() throws InterruptedException {
        try (KeyWatch watch =
                persistently(() -> client.watch(keys, WatchOptions.from(place.revision())))) {
            while (true) {
                Failure.checkInterrupted();
                watch.poll(Collections.min(List.of(handler.patience(), REFUSAL_CHECK)))
                        .ifPresent(this::pass);
                handler.flush(place);
                report(watch.refusal());
            }
        }
    }

    private void report(Optional<RaftdException> refusal) {
        if (refusal.isPresent() != refused) {
            refused = refusal.isPresent();
            globals.say(
                    refusal.map(e -> "Cannot watch; retrying: " + e.outcome().message())
                            .orElse("Watching again"));
        }
    }

    private void pass(WatchBatch batch) {
        List<KeyEvent> events = batch.events();
        // Skip the changes that were handled before a restart. They can occur only at the start of
        // the first batch, because a revision is never split between batches.
        for (int i = (int) Math.min(place.handled(), events.size()); i < events.size(); i++) {
            long revision = events.get(i).revision();
            boolean last = i + 1 == events.size() || events.get(i + 1).revision() != revision;
            pass(
                    ChangeNotice.of(events.get(i).item()),
                    last ? place.afterAllOf(revision) : place.afterOneOf(revision));
        }
        place = place.afterAllOf(batch.revision());
    }

    private void pass(ChangeNotice notice, WatchPlace after) {
        handler.accept(notice, after);
        place = after;
    }

    private <T> T persistently(Supplier<T> request) {
        while (true) {
            try {
                return request.get();
            } catch (RaftdException e) {
                if (!e.outcome().isTemporary()) {
                    throw e;
                }
                globals.pause(ChangeFeed.RETRY_DELAY);
            }
        }
    }
}
