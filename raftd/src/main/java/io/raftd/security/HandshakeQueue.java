package io.raftd.security;

import io.netty.channel.Channel;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/**
 * Runs the cryptography of TLS handshakes on one thread. Urgent tasks overtake the others, so that
 * a host that floods the node delays only its own connections.
 *
 * <p>The limits on connections bound the queue, because a connection has few tasks at a time and
 * the tasks of a closed connection are skipped.
 */
final class HandshakeQueue {
    private final Queue<Runnable> urgent = new ConcurrentLinkedQueue<>();
    private final Queue<Runnable> ordinary = new ConcurrentLinkedQueue<>();
    private final Executor thread;

    HandshakeQueue(Executor thread) {
        this.thread = thread;
    }

    /** Returns the executor for one connection's tasks. */
    Executor executorFor(Channel channel, boolean isUrgent) {
        return task -> {
            (isUrgent ? urgent : ordinary).add(() -> {
                if (channel.isOpen()) {
                    task.run();
                }
            });
            thread.execute(() -> (urgent.isEmpty() ? ordinary : urgent).remove().run());
        };
    }
}
