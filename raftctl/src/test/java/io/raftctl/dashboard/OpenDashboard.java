package io.raftctl.dashboard;

import io.raftctl.cli.Globals;
import io.raftctl.dashboard.model.DashboardState;

import java.io.Closeable;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.TimeUnit;

/** A dashboard's probe and model without a screen. It polls on the caller's thread. */
public final class OpenDashboard implements Closeable {
    private final DashboardProbe probe;
    private DashboardState state = DashboardState.EMPTY;

    public OpenDashboard(Globals globals) {
        probe = new DashboardProbe(globals, new SameThread());
    }

    /** Polls, and waits at most this long for a node's status. */
    public DashboardState poll(Duration timeout) {
        state = state.with(probe.whole(timeout));
        return state;
    }

    @Override
    public void close() {
        probe.close();
    }

    private static final class SameThread extends AbstractExecutorService {
        @Override
        public void execute(Runnable work) {
            work.run();
        }

        @Override
        public void shutdown() {}

        @Override
        public List<Runnable> shutdownNow() {
            return List.of();
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return false;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return false;
        }
    }
}
