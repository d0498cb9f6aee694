package io.raftd.disk;

import io.raftd.logging.DaemonThreads;

import java.util.concurrent.BlockingDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs file operations in order on one thread. The thread is never interrupted, because an
 * interrupt would close its file channels. The queue has no limit, so callers must limit their
 * pending jobs.
 */
public final class DiskThread implements Executor {
    private final BlockingDeque<Runnable> jobs = new LinkedBlockingDeque<>();
    private final Consumer<Throwable> fatal;

    /** The total run time of finished jobs, in ns. */
    private long worked;

    private boolean working;
    private long begunAt;

    /**
     * Starts the thread. If a job throws, {@code fatal} gets the exception and no further job runs.
     */
    public DiskThread(String name, Consumer<Throwable> fatal) {
        this.fatal = fatal;
        DaemonThreads.named(name).newThread(this::run).start();
    }

    @Override
    public void execute(Runnable job) {
        jobs.add(job);
    }

    /**
     * Pauses the running job for {@code time} ns. The pause ends early if another job is queued.
     * Only the running job may call this method.
     */
    public void pause(long time) {
        try {
            Runnable next = jobs.pollFirst(time, TimeUnit.NANOSECONDS);
            if (next != null) {
                jobs.addFirst(next);
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException("the disk thread was interrupted unexpectedly", e);
        }
    }

    /** Returns the run time of all jobs, including the running one, in ns. Any thread may ask. */
    public synchronized long busy() {
        return worked + (working ? System.nanoTime() - begunAt : 0);
    }

    private synchronized void setWorking(boolean now) {
        worked = busy();
        working = now;
        begunAt = System.nanoTime();
    }

    private void run() {
        try {
            while (true) {
                Runnable job = jobs.take();
                setWorking(true);
                job.run();
                setWorking(false);
            }
        } catch (InterruptedException | RuntimeException | Error e) {
            fatal.accept(e);
        }
    }
}
