package io.raftd.testing;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The three properties that steer all tests: {@code seed}, {@code scale} and {@code update}. */
public final class TestRun {
    private static final long FRESH =
            ThreadLocalRandom.current().nextLong(1_000_000, Integer.MAX_VALUE);

    /** The options that repeat the case of the running test, such as its seed. */
    static final ThreadLocal<@Nullable String> CASE = new ThreadLocal<>();

    private TestRun() {}

    /** Returns the value of {@code -Dseed}, or else the given seed. */
    public static long seed(long usual) {
        long seed = Long.parseLong(System.getProperty("seed", Long.toString(usual)));
        repeatWith("-Dseed=" + seed);
        return seed;
    }

    /** Sets the options of the command that is printed if the running test fails. */
    public static void repeatWith(String options) {
        CASE.set(options);
    }

    /** Returns the value of {@code -Dseed}, or else a seed that differs with each run. */
    public static long freshSeed() {
        return seed(FRESH);
    }

    /** Multiplies a count or a duration by {@code -Dscale}. The result is at least 1. */
    public static int scaled(int usual) {
        return (int) Math.max(
                1, Math.round(usual * Double.parseDouble(System.getProperty("scale", "1"))));
    }

    /** Returns a condition that holds until the {@link #scaled} time has passed. */
    public static BooleanSupplier during(Duration usual) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(scaled((int) usual.toSeconds()));
        return () -> System.nanoTime() - end < 0;
    }

    /** Returns whether {@code -Dupdate} asks to rewrite the expected files. */
    public static boolean updates() {
        return Boolean.getBoolean("update");
    }
}
