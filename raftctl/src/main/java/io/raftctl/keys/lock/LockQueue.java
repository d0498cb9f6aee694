package io.raftctl.keys.lock;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftctl.cli.output.Json;
import io.raftctl.cli.output.JsonFields;
import io.raftd.client.api.KeyItem;
import io.raftd.client.api.RaftdClient;
import io.raftd.keys.LockKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The state of one lock: the client that holds it, and the clients that wait for it, in queue
 * order. Each of these clients has one key in the store.
 */
public record LockQueue(String name, Place holder, List<Place> waiters) {
    /**
     * The key of one holder or waiter. {@code token} is the revision at which the key was created,
     * and {@code lease} is the id of the key's lease in hexadecimal.
     */
    public record Place(LockOwner owner, long token, String lease) {
        private void write(Json json) {
            owner.write(json);
            json.put("token", token).put("lease", lease);
        }

        private static Place read(JsonFields json) {
            return new Place(LockOwner.read(json), json.number("token"), json.string("lease"));
        }
    }

    /** Groups keys into locks, sorted by name. Ignores keys that belong to no lock. */
    public static List<LockQueue> of(List<KeyItem> keys) {
        Map<String, List<Place>> places = new TreeMap<>();
        for (KeyItem key : keys) {
            String name = LockKeys.name(new String(key.key().toByteArray(), UTF_8));
            if (name != null) {
                places.computeIfAbsent(name, first -> new ArrayList<>())
                        .add(new Place(
                                LockOwner.of(key.value()),
                                key.createRevision(),
                                Long.toHexString(key.lease())));
            }
        }
        List<LockQueue> locks = new ArrayList<>();
        places.forEach((name, queue) -> {
            queue.sort(Comparator.comparingLong(Place::token));
            locks.add(new LockQueue(
                    name, queue.getFirst(), List.copyOf(queue.subList(1, queue.size()))));
        });
        return locks;
    }

    static Optional<LockQueue> find(RaftdClient client, String name) {
        return of(client.lockQueue(name)).stream().findFirst();
    }

    public void write(Json json) {
        json.put("name", name)
                .object("holder", () -> holder.write(json))
                .put("waiting", waiters.size())
                .array("waiters", waiters, (entry, waiter) -> waiter.write(entry));
    }

    /** Reads what {@link #write} wrote. */
    public static LockQueue read(JsonFields json) {
        return new LockQueue(
                json.string("name"),
                Place.read(json.member("holder")),
                json.objects("waiters").stream().map(Place::read).toList());
    }
}
