package io.raftctl.dashboard;

import io.raftctl.cli.CodedException;
import io.raftctl.cli.Failure;
import io.raftctl.dashboard.model.UiEvent;
import io.raftctl.dashboard.terminal.UiEventQueue;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Answers the dashboard's requests of one kind in the background. Each cancels the one before. */
final class LatestRequest {
    private final UiEventQueue answers;
    private @Nullable Thread running;

    LatestRequest(UiEventQueue answers) {
        this.answers = answers;
    }

    /** {@code failed} turns the reason for a failure of the work into an answer. */
    void start(Supplier<UiEvent> work, Function<String, UiEvent> failed) {
        cancel();
        running = Thread.startVirtualThread(() -> {
            try {
                answers.put(answer(work, failed));
            } catch (InterruptedException cancelled) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                answers.fail(e);
            }
        });
    }

    private static UiEvent answer(Supplier<UiEvent> work, Function<String, UiEvent> failed) {
        try {
            return work.get();
        } catch (CodedException e) {
            return failed.apply(Failure.of(e).reason());
        } catch (OutOfMemoryError e) {
            return failed.apply("raftctl's heap is too small for the result");
        }
    }

    void cancel() {
        if (running != null) {
            running.interrupt();
        }
    }
}
