package io.raftctl.dashboard.terminal;

import io.raftctl.dashboard.model.UiEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A bounded FIFO queue that carries events from any thread to the dashboard's UI thread. */
public final class UiEventQueue {
    private static final int CAPACITY = 256;
    private static final UiEvent WAKE_UP = new UiEvent.Ticked(0);

    private final BlockingQueue<UiEvent> waiting = new ArrayBlockingQueue<>(CAPACITY);
    private volatile @Nullable RuntimeException failure;

    /** Adds an event, blocking while the queue is full. */
    public void put(UiEvent event) throws InterruptedException {
        waiting.put(event);
    }

    /** Adds an event without blocking. Returns false if the queue is full. */
    public boolean offer(UiEvent event) {
        return waiting.offer(event);
    }

    /**
     * Wakes the UI thread. If the queue is full, this method does nothing, because the queued
     * events will wake the thread anyway.
     */
    void wake() {
        waiting.offer(WAKE_UP);
    }

    /** Drops the events that concern a cluster which is no longer shown. Keys stay. */
    public void keepOnlyKeys() {
        waiting.removeIf(event -> !(event instanceof UiEvent.Pressed));
    }

    /** Stops the dashboard by making {@link #next} throw {@code cause}. */
    public void fail(RuntimeException cause) {
        failure = cause;
    }

    /**
     * Waits for an event and returns all queued events. The list can be empty after a timeout or a
     * call to {@link #wake}.
     *
     * @throws RuntimeException the exception passed to {@link #fail}
     */
    @SuppressWarnings("ReferenceEquality")
    public List<UiEvent> next(long timeoutMs) throws InterruptedException {
        List<UiEvent> next = new ArrayList<>();
        UiEvent first = waiting.poll(timeoutMs, TimeUnit.MILLISECONDS);
        RuntimeException cause = failure;
        if (cause != null) {
            throw cause;
        }
        if (first != null) {
            next.add(first);
            waiting.drainTo(next);
        }
        next.removeIf(event -> event == WAKE_UP);
        return next;
    }
}
