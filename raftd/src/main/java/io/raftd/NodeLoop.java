package io.raftd;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.raftd.node.Node;
import io.raftd.node.port.Inbox;
import io.raftd.node.port.Input;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Drives a {@link Node} on a Netty event loop. The node processes its inputs in batches, called
 * turns. A turn runs after the loop has read all available input, or when the node's timer expires.
 * Each turn is given the current time, which is read after all of the turn's inputs have been
 * queued.
 */
final class NodeLoop implements Inbox {
    private final EventLoop loop;
    private final Node node;
    private final Runnable beforeTurn;
    private final Runnable afterTurn;
    private final Consumer<Throwable> fatal;
    private @Nullable ScheduledFuture<?> timer;
    private long timerAt;
    private boolean due;
    private boolean turning;
    private boolean stopped;

    /**
     * Creates the driver. If a turn throws, {@code fatal} gets the exception and no further turn
     * runs.
     */
    NodeLoop(
            EventLoop loop,
            Node node,
            Runnable beforeTurn,
            Runnable afterTurn,
            Consumer<Throwable> fatal) {
        this.loop = loop;
        this.node = node;
        this.beforeTurn = beforeTurn;
        this.afterTurn = afterTurn;
        this.fatal = fatal;
    }

    @Override
    public boolean offer(Input input) {
        if (!stopped) {
            node.offer(input);
            request();
        }
        return !stopped;
    }

    /** Schedules a turn for input that has arrived. */
    void request() {
        if (turning) {
            requestAfterSockets();
        } else if (!due) {
            due = true;
            loop.execute(this::turn);
        }
    }

    /**
     * Schedules a turn for work that is left over. Netty runs a chain of plain tasks for up to a
     * second without looking at its sockets, whereas it starts a timer only after it has served
     * them.
     */
    void requestAfterSockets() {
        if (!due) {
            due = true;
            loop.schedule(this::turn, 0, TimeUnit.NANOSECONDS);
        }
    }

    /** Prevents any further turns. */
    void stop() {
        stopped = true;
        if (timer != null) {
            timer.cancel(false);
        }
    }

    private void turn() {
        due = false;
        if (stopped) {
            return;
        }
        turning = true;
        try {
            beforeTurn.run();
            node.turn(loop.ticker().nanoTime(), System.currentTimeMillis());
            afterTurn.run();
            scheduleTurn(node.nextTurn());
        } catch (RuntimeException | Error e) {
            stop();
            fatal.accept(e);
        } finally {
            turning = false;
        }
    }

    /**
     * Schedules a turn for the time {@code next}. If a timer is already set for an earlier time,
     * keeps that timer instead. The early turn is harmless and sets the timer again.
     */
    private void scheduleTurn(long next) {
        long wait = next - loop.ticker().nanoTime();
        if (wait <= 0) {
            request();
        } else if (timer == null || next - timerAt < 0) {
            if (timer != null) {
                timer.cancel(false);
            }
            timerAt = next;
            timer = loop.schedule(this::onTimer, wait, TimeUnit.NANOSECONDS);
        }
    }

    private void onTimer() {
        timer = null;
        request();
    }
}
