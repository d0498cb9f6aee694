package io.raftctl.dashboard;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Makes the threads that wait for nodes. They do not keep the process alive. */
final class Background {
    private Background() {}

    static ExecutorService threads(String name) {
        return Executors.newCachedThreadPool(work -> {
            Thread thread = new Thread(work, name);
            thread.setDaemon(true);
            return thread;
        });
    }
}
