package io.raftd.host;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import io.raftd.signals.Signals;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.util.Map;

/**
 * Handles signals that the process has inherited as ignored, for which the JVM installs no handler.
 * Both nohup and the launcher ignore SIGHUP, which would otherwise end the starting JVM.
 */
public final class IgnoredSignals {
    /** POSIX fixes these numbers. */
    private static final Map<String, Integer> NUMBERS = Map.of("HUP", 1, "TERM", 15);

    private IgnoredSignals() {}

    /** Runs {@code action} at each signal with this name, HUP or TERM, even if it was ignored. */
    public static void handle(String name, Runnable action) {
        if (Signals.isIgnoring(Signals.handle(name, action))) {
            stopIgnoring(name);
            Signals.handle(name, action);
        }
    }

    @SuppressWarnings("restricted") // the launcher allows native access
    private static void stopIgnoring(String name) {
        Linker linker = Linker.nativeLinker();
        SymbolLookup libc = linker.defaultLookup();
        MethodHandle signal = linker.downcallHandle(
                libc.findOrThrow("signal"), FunctionDescriptor.of(ADDRESS, JAVA_INT, ADDRESS));
        try {
            // The JVM replaces any handler, so a function without effect bridges the gap.
            signal.invoke(NUMBERS.get(name), libc.findOrThrow("getpid"));
        } catch (Throwable e) {
            throw new IllegalStateException("cannot handle SIG" + name, e);
        }
    }
}
