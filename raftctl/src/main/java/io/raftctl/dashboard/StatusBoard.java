package io.raftctl.dashboard;

import io.raftctl.cluster.view.ProbeResult;
import io.raftd.text.Advice;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The newest word of each node. Rounds of requests overlap and write here as their answers come, so
 * a silent node holds up no other.
 */
final class StatusBoard {
    /** If an answer takes longer, the node's clock cannot be compared with this machine's. */
    private static final long MAX_NS_FOR_CLOCKS = 500_000_000;

    private static final long SILENCE_MS = 1000;

    private final Map<String, Entry> entries = new LinkedHashMap<>();

    /** When each round began that has not ended, in ns. */
    private final TreeMap<Long, Long> running = new TreeMap<>();

    private long rounds;
    private long lastEnded;
    private @Nullable RuntimeException failure;

    private record Entry(ProbeResult probeResult, long round) {}

    /** @param lateMs for how long a node has left a request unanswered, by its address */
    record Reading(List<ProbeResult> probeResults, Map<String, Long> lateMs) {}

    /** Returns the number of the new round. */
    synchronized long begin() {
        running.put(++rounds, System.nanoTime());
        return rounds;
    }

    synchronized void answered(long round, ProbeResult probeResult) {
        Entry known = entries.get(probeResult.address());
        if (known == null || known.round < round) {
            boolean slow = System.nanoTime() - running.getOrDefault(round, System.nanoTime())
                    > MAX_NS_FOR_CLOCKS;
            entries.put(
                    probeResult.address(),
                    new Entry(slow ? probeResult.withoutClockOffset() : probeResult, round));
            notifyAll();
        }
    }

    /** Takes the whole result of a round, which also says which addresses there are. */
    synchronized void ended(long round, List<ProbeResult> probeResults) {
        probeResults.forEach(probeResult -> answered(round, probeResult));
        if (round > lastEnded) {
            Map<String, Entry> before = new LinkedHashMap<>(entries);
            entries.clear();
            probeResults.forEach(probeResult ->
                    entries.put(probeResult.address(), before.get(probeResult.address())));
            before.forEach((address, entry) -> {
                if (entry.round > round) {
                    entries.putIfAbsent(address, entry);
                }
            });
            lastEnded = round;
        }
        running.remove(round);
        notifyAll();
    }

    synchronized void failed(RuntimeException cause) {
        failure = cause;
        notifyAll();
    }

    /**
     * Waits until the newest round has ended, or the deadline has passed. It does not wait for
     * nodes that were silent already, and waits for the first round however long it takes.
     */
    synchronized Reading read(long deadline) throws InterruptedException {
        while (failure == null && lastEnded == 0) {
            wait();
        }
        while (failure == null && expectsMore() && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
        if (failure != null) {
            throw failure;
        }
        Map<String, Long> lateMs = new HashMap<>();
        entries.forEach((address, entry) -> {
            Map.Entry<Long, Long> unanswered = running.higherEntry(entry.round);
            if (unanswered != null && entry.probeResult.status() != null) {
                lateMs.put(
                        address,
                        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - unanswered.getValue()));
            }
        });
        List<ProbeResult> probeResults =
                entries.values().stream().map(Entry::probeResult).toList();
        if (probeResults.stream()
                .anyMatch(node -> node.status() != null
                        && lateMs.getOrDefault(node.address(), 0L) < SILENCE_MS)) {
            return new Reading(probeResults, lateMs);
        }
        // Old answers alone must not pass for a healthy cluster.
        return new Reading(
                probeResults.stream()
                        .map(node -> node.status() == null
                                ? node
                                : ProbeResult.of(node.address(), Advice.of("no answer yet")))
                        .toList(),
                Map.of());
    }

    private boolean expectsMore() {
        return running.containsKey(rounds)
                && (running.size() == 1
                        || entries.values().stream()
                                .anyMatch(entry -> entry.round == rounds - 1
                                        && entry.probeResult.status() != null));
    }
}
