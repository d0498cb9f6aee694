package io.raftd.security;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the slow work on passwords off the event loop. Hosts take turns, and so do the users of one
 * host. Only different users are served in parallel, so more workers do not speed up the guessing
 * of a password. After repeated failures, a user at a host gets one try a second. Use this class
 * only on the event loop.
 */
public final class LoginQueue {
    static final int FREE_FAILURES = 5;
    static final long PAUSE_MS = 1000;
    static final int MAX_WAITING = 4096;
    static final int MAX_PER_HOST = 1024;

    /** How many tries may wait behind repeated failures. */
    static final int MAX_SLOWED = 3;

    /** One user at one host. */
    public record Lane(String host, String user) {}

    /** Work that waits for its turn. */
    interface Task {
        /** Returns the slow part, whose result runs on the loop. Null says that none is needed. */
        @Nullable
        Supplier<Runnable> begin();
    }

    private final ArrayDeque<Executor> idleWorkers;
    private final ObjLongConsumer<Runnable> loop;

    /** The waiting tasks by host and user, each in the order of their turns. */
    private final Map<String, Map<Lane, ArrayDeque<Task>>> hosts = new LinkedHashMap<>();

    private final Map<String, Integer> waitingByHost = new HashMap<>();
    private final Map<Lane, Integer> failures = new LinkedHashMap<>(16, 0.75f, true);
    private final Set<Lane> paused = new HashSet<>();
    private final Set<String> usersInProgress = new HashSet<>();
    private int waiting;

    /** {@code loop} runs an action on the event loop after some milliseconds, from any thread. */
    public LoginQueue(List<Executor> workers, ObjLongConsumer<Runnable> loop) {
        idleWorkers = new ArrayDeque<>(workers);
        this.loop = loop;
    }

    /** Queues a task, or runs {@code full}. A host's first task always has space. */
    void add(Lane lane, Task task, Runnable full) {
        int ofHost = waitingByHost.getOrDefault(lane.host, 0);
        ArrayDeque<Task> ahead = hosts.getOrDefault(lane.host, Map.of()).get(lane);
        boolean slowed = failures.getOrDefault(lane, 0) >= FREE_FAILURES;
        if (ofHost > 0 && (waiting >= MAX_WAITING || ofHost >= MAX_PER_HOST)
                || slowed && ahead != null && ahead.size() >= MAX_SLOWED) {
            full.run();
            return;
        }
        hosts.computeIfAbsent(lane.host, _ -> new LinkedHashMap<>())
                .computeIfAbsent(lane, _ -> new ArrayDeque<>())
                .add(task);
        count(lane, 1);
        advance();
    }

    /** Notes whether a password was right. */
    void report(Lane lane, boolean right) {
        if (right) {
            failures.remove(lane);
        } else if (failures.merge(lane, 1, (a, b) -> Math.min(a + b, FREE_FAILURES))
                == FREE_FAILURES) {
            paused.add(lane);
            loop.accept(
                    () -> {
                        paused.remove(lane);
                        advance();
                    },
                    PAUSE_MS);
        }
        if (failures.size() > MAX_WAITING) {
            failures.remove(failures.keySet().iterator().next());
        }
    }

    private void count(Lane lane, int change) {
        waiting += change;
        waitingByHost.merge(lane.host, change, (a, b) -> a + b == 0 ? null : a + b);
    }

    private void advance() {
        while (!idleWorkers.isEmpty()) {
            Lane lane = next();
            if (lane == null) {
                return;
            }
            Executor worker = idleWorkers.pop();
            usersInProgress.add(lane.user);
            Supplier<Runnable> slow = take(lane).begin();
            if (slow == null) {
                release(lane, worker);
            } else {
                worker.execute(() -> finish(lane, worker, slow.get()));
            }
        }
    }

    private void finish(Lane lane, Executor worker, Runnable result) {
        loop.accept(
                () -> {
                    result.run();
                    release(lane, worker);
                    advance();
                },
                0);
    }

    private void release(Lane lane, Executor worker) {
        usersInProgress.remove(lane.user);
        idleWorkers.push(worker);
    }

    /** Returns whose turn it is. A host whose next user is being served keeps its place. */
    private @Nullable Lane next() {
        for (Map<Lane, ArrayDeque<Task>> lanes : hosts.values()) {
            for (Lane lane : lanes.keySet()) {
                if (paused.contains(lane)) {
                    continue;
                }
                if (usersInProgress.contains(lane.user)) {
                    break;
                }
                return lane;
            }
        }
        return null;
    }

    /** Takes the first task of a lane, and sends the lane and its host to the back. */
    private Task take(Lane lane) {
        Map<Lane, ArrayDeque<Task>> lanes = requireNonNull(hosts.remove(lane.host));
        ArrayDeque<Task> tasks = requireNonNull(lanes.remove(lane));
        Task task = tasks.remove();
        if (!tasks.isEmpty()) {
            lanes.put(lane, tasks);
        }
        if (!lanes.isEmpty()) {
            hosts.put(lane.host, lanes);
        }
        count(lane, -1);
        return task;
    }
}
