package io.raftd.capacity.clients;

import io.raftd.protocol.wire.Activity;
import io.raftd.security.Caller;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Keeps a {@link ClientMeter} for each client of a node. A client is identified by its
 * authenticated name and the host from which it connects. When the table is full, a new client
 * replaces the least recently seen client that has no connection. If every client in the table is
 * connected, all further clients share one meter.
 */
public final class ClientTable {
    static final int CAPACITY = 1024;

    private final Map<Who, ClientMeter> meters = new LinkedHashMap<>(16, 0.75f, true);
    private final ClientMeter overflow = new ClientMeter(0, "", "");
    private Totals dropped = new Totals(0, 0, 0);
    private long lastId;

    private record Who(String name, String host) {}

    /**
     * The numbers of served reads and writes, of received bytes and of sent bytes, for one client
     * or summed over several.
     */
    public record Totals(long requests, long receivedBytes, long sentBytes) {
        Totals plus(Totals other) {
            return new Totals(
                    requests + other.requests,
                    receivedBytes + other.receivedBytes,
                    sentBytes + other.sentBytes);
        }
    }

    /**
     * Returns a meter whose counts appear in no report and no total. It is for requests that have
     * already been counted, by another meter or on another node.
     */
    public static ClientMeter unlisted() {
        return new ClientMeter(0, "", "");
    }

    /**
     * Returns the meter of a caller. A member that forwards its clients' writes gets an
     * {@link #unlisted} one, because it has already counted them.
     */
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
