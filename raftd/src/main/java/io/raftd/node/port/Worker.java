package io.raftd.node.port;

import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Runs blocking work on another thread, and delivers the outcome on the event loop. */
public record Worker(Executor thread, Executor loop) {
    /** Does the work within the call. It is for programs and threads that may block. */
    public static final Worker INLINE = new Worker(Runnable::run, Runnable::run);

    /** Work that may block. */
    public interface Work<T> {
        T run() throws IOException;
    }

    /**
     * Runs {@code work} and then {@code done}, or {@code failed} after an IOException. Any other
     * exception is rethrown on the event loop, where it stops the node.
     */
    public <T> void run(Work<T> work, Consumer<T> done, Consumer<IOException> failed) {
        thread.execute(() -> {
            Runnable effect;
            try {
                T value = work.run();
                effect = () -> done.accept(value);
            } catch (IOException e) {
                effect = () -> failed.accept(e);
            } catch (RuntimeException e) {
                effect = () -> {
                    throw e;
                };
            }
            loop.execute(effect);
        });
    }
}
