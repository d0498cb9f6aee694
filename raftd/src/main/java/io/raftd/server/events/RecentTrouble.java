package io.raftd.server.events;

import io.raftd.names.EventType;
import io.raftd.protocol.wire.Incident;
import io.raftd.protocol.wire.JournalEvent;

import java.util.ArrayList;
import java.util.List;

/**
 * Remembers the incidents of the last ten minutes for the node's status, so that raftctl sees
 * trouble that comes and goes without reading the journal. The node only reports them, and raftctl
 * decides how many are too many. This class is thread-safe, and does no I/O.
 */
public final class RecentTrouble {
    private static final long WINDOW_MS = 10 * 60 * 1000;

    /** Bounds the size of the status. */
    private static final int MAX_ALIKE = 20;

    private record Entry(long timeMs, Incident incident) {}

    private final List<Entry> entries = new ArrayList<>();

    /** Whether the latest run of the node has not begun a stop. */
    private boolean running;

    /** Whether the latest run of the node has won an election. */
    private boolean hasLed;

    private boolean hasEvents;

    /** Takes the events of the journal, oldest first, including those of earlier runs. */
    synchronized void accept(JournalEvent event) {
        if (!hasEvents) {
            // The start of the oldest run may have been dropped from the journal.
            running = event.getSeq() > 1 && !EventType.STARTED.is(event.getType());
            hasEvents = true;
        }
        Incident.Builder incident =
                Incident.newBuilder().setNode(event.getNode()).setTerm(event.getTerm());
        switch (EventType.of(event.getType())) {
            case STARTED -> {
                if (running) {
                    add(event.getTimeMs(), incident.setKind(Incident.Kind.CRASH));
                }
                running = true;
                hasLed = false;
            }
            case STOPPING, REMOVED -> {
                running = false;
                add(event.getTimeMs(), incident.setKind(Incident.Kind.STOP));
            }
            case PAUSED ->
                add(
                        event.getTimeMs(),
                        incident.setKind(Incident.Kind.PAUSE)
                                .setDurationMs(field(event, "pausedMs").getNumber()));
            case LEADER_ELECTED -> {
                // A leader that has stepped down and heard of no other succeeds itself.
                String heard = field(event, "heard").getText();
                String lost = heard.isEmpty() && hasLed ? event.getNode() : heard;
                hasLed = true;
                if (!lost.isEmpty() && !field(event, "transfer").getFlag()) {
                    add(
                            event.getTimeMs(),
                            incident.setKind(Incident.Kind.FAILOVER)
                                    .setNode(lost)
                                    .setDurationMs(field(event, "silentMs").getNumber())
                                    .setGone(field(event, "gone").getFlag()));
                }
            }
            case CLOCK_JUMPED -> {
                long byMs = field(event, "byMs").getNumber();
                entries.replaceAll(entry -> new Entry(entry.timeMs + byMs, entry.incident));
            }
            default -> {}
        }
    }

    private static JournalEvent.Field field(JournalEvent event, String name) {
        return event.getFieldsList().stream()
                .filter(field -> field.getName().equals(name))
                .findFirst()
                .orElse(JournalEvent.Field.getDefaultInstance());
    }

    /** Adds an incident that has ended at {@code timeMs}, by the wall clock. */
    synchronized void add(long timeMs, Incident.Builder incident) {
        entries.removeIf(entry -> !isRecent(entry, timeMs));
        List<Entry> alike = entries.stream()
                .filter(entry -> entry.incident.getKind() == incident.getKind()
                        && entry.incident.getNode().equals(incident.getNode()))
                .toList();
        if (alike.size() >= MAX_ALIKE) {
            entries.remove(alike.getFirst());
        }
        entries.add(new Entry(timeMs, incident.build()));
    }

    /** Returns the incidents of the ten minutes before {@code nowMs}, oldest first. */
    public synchronized List<Incident> before(long nowMs) {
        return entries.stream()
                .filter(entry -> isRecent(entry, nowMs))
                .map(entry -> entry.incident.toBuilder()
                        .setAgeMs(Math.max(0, nowMs - entry.timeMs))
                        .build())
                .toList();
    }

    /** An entry lies in the future if the clock was set back while the node was down. */
    private static boolean isRecent(Entry entry, long nowMs) {
        return Math.abs(nowMs - entry.timeMs) <= WINDOW_MS;
    }
}
