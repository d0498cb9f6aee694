package io.raftctl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests {@link VerbThread}, which runs a raftctl verb (subcommand). The thread must defer
 * interrupts during work that is unsafe to cancel.
 */
@Timeout(60)
class VerbThreadTest {
    private static VerbThread run(IntSupplier verb) throws InterruptedException {
        AtomicReference<Throwable> thrown = new AtomicReference<>();
        VerbThread thread = new VerbThread(verb);
        thread.setUncaughtExceptionHandler((which, e) -> thrown.set(e));
        thread.start();
        thread.join();
        assertThat(thrown).hasValue(null);
        return thread;
    }

    @Test
    void defersInterruptUntilProtectedWorkIsDone() throws InterruptedException {
        VerbThread thread = run(() -> {
            VerbThread self = (VerbThread) Thread.currentThread();
            Interrupts.holdOff(() -> {
                self.interrupt();
                assertThat(self.isHeld()).isTrue();
                assertThat(self.isInterrupted()).isFalse();
            });
            assertThat(self.isHeld()).isFalse();
            assertThat(Thread.interrupted()).isTrue();
            Interrupts.holdOff(() -> {});
            assertThat(Thread.interrupted()).isFalse();
            return 7;
        });
        assertThat(thread.exit()).isEqualTo(7);
    }

    @Test
    void doesNotStartProtectedWorkAfterInterrupt() throws InterruptedException {
        run(() -> {
            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> Interrupts.holdOff(() -> {
                        throw new AssertionError(
                                "the protected work started despite the interrupt");
                    }))
                    .isInstanceOf(Failure.class)
                    .hasMessage("interrupted; nothing changed");
            return 0;
        });
    }

    @Test
    void interruptsCanBeOpenedAndClosedOnVerbThread() throws InterruptedException {
        run(() -> {
            Interrupts none = Interrupts.ofThisThread();
            none.close();
            return 0;
        });
    }
}
