package io.raftd.capacity.clients;

import io.raftd.protocol.wire.Activity;
import io.raftd.security.Caller;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A meter for each client of a node, by name and host. When the table is full, the client that has
 * been idle for longest makes room. If all are connected, further ones share one meter.
 */
public final class ClientTable {
    static final int CAPACITY = 1024;

    private final Map<Who, ClientMeter> meters = new LinkedHashMap<>(16, 0.75f, true);
    private final ClientMeter overflow = new ClientMeter(0, "", "");
    private Totals dropped = new Totals(0, 0, 0);
    private long lastId;

    private record Who(String name, String host) {}

    /** The sums over all clients since the node's start. */
    public record Totals(long requests, long receivedBytes, long sentBytes) {
        Totals plus(Totals other) {
            return new Totals(
                    requests + other.requests,
                    receivedBytes + other.receivedBytes,
                    sentBytes + other.sentBytes);
        }
    }

    /** Returns a meter that no table shows, for requests that are counted elsewhere. */
    public static ClientMeter unlisted() {
        return new ClientMeter(0, "", "");
    }

    /** A member that forwards writes has counted them for its own clients. */
    public ClientMeter of(Caller caller) {
        if (caller.credentials().forwards()) {
            return unlisted();
        }
        Who who = new Who(caller.name().getProven() ? caller.name().getName() : "", caller.host());
        ClientMeter meter = meters.get(who);
        if (meter == null && (meters.size() < CAPACITY || dropIdle())) {
            meter = new ClientMeter(++lastId, who.name, who.host);
            meters.put(who, meter);
        }
        return meter == null ? overflow : meter;
    }

    private boolean dropIdle() {
        for (Iterator<ClientMeter> oldest = meters.values().iterator(); oldest.hasNext(); ) {
            ClientMeter meter = oldest.next();
            if (meter.isIdle()) {
                dropped = dropped.plus(meter.totals());
                oldest.remove();
                return true;
            }
        }
        return false;
    }

    public Totals totals() {
        return all().map(ClientMeter::totals).reduce(dropped, Totals::plus);
    }

    public List<Activity.Usage> report() {
        return all().map(ClientMeter::report).toList();
    }

    private Stream<ClientMeter> all() {
        return Stream.concat(meters.values().stream(), Stream.of(overflow));
    }
}
