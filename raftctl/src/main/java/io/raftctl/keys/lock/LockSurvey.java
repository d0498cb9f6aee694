package io.raftctl.keys.lock;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.JsonFields;
import io.raftd.client.ClusterClient;
import io.raftd.client.Outcome;
import io.raftd.client.api.Bytes;
import io.raftd.client.api.KeyItem;
import io.raftd.keys.KeyRange;
import io.raftd.keys.LockKeys;
import io.raftd.protocol.Txns;
import io.raftd.protocol.wire.Request;
import io.raftd.protocol.wire.TxnResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A list of the cluster's locks, for the dashboard and for tab completion. The list comes from a
 * single request that reads a limited number of keys, so it may be incomplete.
 *
 * @param more whether the cluster has more locks than the list shows
 * @param error why the locks could not be read, or null
 */
public record LockSurvey(
        List<LockQueue> locks, boolean more, @Nullable String error) {
    public static final LockSurvey NONE = new LockSurvey(List.of(), false, null);
    private static final int MAX_KEYS = 2000;

    public static LockSurvey failed(String error) {
        return new LockSurvey(List.of(), false, error);
    }

    public static LockSurvey take(ClusterClient client, Duration timeout) {
        Request.Builder request = Request.newBuilder();
        request.getTxnBuilder()
                .addThenBuilder()
                .getRangeBuilder()
                .setKeys(Txns.span(KeyRange.prefix(LockKeys.PREFIX.getBytes(UTF_8))))
                .setLimit(MAX_KEYS);
        Outcome outcome = client.call(request.build(), ByteString.EMPTY, timeout);
        if (!outcome.ok() || outcome.response().getTxn().getResultsCount() == 0) {
            return failed(outcome.ok() ? "the node is busy" : outcome.advice().summary());
        }
        TxnResult.OpResult page = outcome.response().getTxn().getResults(0);
        List<LockQueue> locks = new ArrayList<>(LockQueue.of(page.getItemsList().stream()
                .map(key -> new KeyItem(
                        Bytes.of(key.getKey().toByteArray()),
                        Bytes.of(key.getValue().toByteArray()),
                        key.getCreateRevision(),
                        key.getModRevision(),
                        key.getVersion(),
                        key.getLease()))
                .toList()));
        if (page.getMore()) {
            // Drop the last lock, because its holder's key may be among the keys beyond the limit.
            String last = LockKeys.name(
                    page.getItems(page.getItemsCount() - 1).getKey().toStringUtf8());
            locks.removeIf(lock -> lock.name().equals(last));
        }
        return new LockSurvey(List.copyOf(locks), page.getMore(), null);
    }

    /**
     * Returns {@code next} if it was read without an error. Otherwise returns this survey's locks
     * together with the error of {@code next}.
     */
    public LockSurvey updated(LockSurvey next) {
        return next.error == null ? next : new LockSurvey(locks, more, next.error);
    }

    public void write(Json json) {
        json.array("locks", locks, (entry, lock) -> lock.write(entry))
                .put("more", more)
                .put("error", error);
    }

    /** Reads what {@link #write} wrote. */
    public static LockSurvey read(JsonFields json) {
        return new LockSurvey(
                json.objects("locks").stream().map(LockQueue::read).toList(),
                json.bool("more"),
                json.stringOrNull("error"));
    }
}
