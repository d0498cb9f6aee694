package io.raftd.host;

import com.sun.jna.NativeLibrary;
import io.raftd.signals.Signals;
import io.raftd.text.Advice;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.slf4j.LoggerFactory;

/**
 * Handles signals that the caller has ignored, as nohup does, for which the JVM installs no
 * handler. The launcher must not reset them, because a hang-up could then end the starting JVM.
 */
public final class IgnoredSignals {
    /** POSIX fixes these numbers. */
    private static final Map<String, Integer> NUMBERS = Map.of("HUP", 1, "TERM", 15);

    private IgnoredSignals() {}

    /**
     * Handles HUP or TERM, or warns that it cannot. This loads one of the {@link NativeLibraries}.
     */
    public static void handle(String name, Runnable action, Path data) {
        try {
            NativeLibraries.unpackJnaInto(data);
            NativeLibrary libc = NativeLibrary.getProcess();
            // The JVM replaces any handler, so a function without effect bridges the gap.
            libc.getFunction("signal")
                    .invokePointer(new Object[] {NUMBERS.get(name), libc.getFunction("getpid")});
            Signals.handle(name, action);
        } catch (IOException | LinkageError e) {
            LoggerFactory.getLogger(IgnoredSignals.class)
                    .warn(Advice.join(
                            "SIG" + name + " has no effect, because this node's caller ignored it"
                                    + " and native code does not load: " + e.getMessage(),
                            "use raftd start, without nohup or a trap"));
        }
    }
}
