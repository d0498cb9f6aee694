package io.raftctl.lab.bench;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Globals;
import io.raftctl.cli.Interrupts;
import io.raftctl.cli.SuggestedCommands;
import io.raftctl.cli.Syntax;
import io.raftd.client.ClientOptions;
import io.raftd.client.ClusterClient;
import io.raftd.client.ClusterMemory;
import io.raftd.protocol.ErrorCode;
import io.raftd.protocol.wire.Fence;
import io.raftd.text.Phrases;
import io.raftd.text.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a benchmark on the user's cluster and then deletes the keys that the benchmark wrote. The
 * keys are deleted even after an error or Ctrl-C. The option {@code --keep} turns this cleanup off.
 */
final class BenchSession {
    private final Supplier<Globals> globals;
    private final List<LoadRun> runs = new ArrayList<>();
    private @Nullable UUID cluster;
    private @Nullable Fence fence;
    private int keys;
    private final Flag keep;
    private boolean emptyValues;

    BenchSession(Syntax syntax, Supplier<Globals> globals) {
        this.globals = globals;
        keep = syntax.flag("--keep", """
                leave the written keys in the cluster (default: delete them)
                """);
    }

    /**
     * Creates a {@link LoadRun}, and registers it so that the cleanup deletes its keys. Call this
     * method only from the benchmark that is passed to {@link #run}.
     */
    LoadRun newRun(int keyCount, int size) {
        LoadRun run =
                new LoadRun(globals.get(), reach(), cluster, fence, keyCount, size, keep.isSet());
        runs.add(run);
        return run;
    }

    /**
     * Runs a benchmark on the first {@code keyCount} keys. Fails before the first write if the
     * cluster is unavailable, or if one of these keys already holds the user's own data.
     */
    void run(int keyCount, Runnable benchmark) {
        if (globals.get().invocation().isNested()) {
            globals.get()
                    .say("For accurate results, run bench outside raftctl shell: the shell runs"
                            + " without Java's optimizing compiler");
        }
        keys = keyCount;
        cluster = globals.get().connection().cluster();
        try (ClusterClient client = client()) {
            Failure.check(client.barrier());
            cluster = client.cluster();
            globals.get().fence().check(client);
            fence = globals.get().fence().at(client);
            StoredKeys stored = new StoredKeys(client, keys);
            stored.checkUnused(emptyValues);
            stored.checkOneCluster();
        }
        if (keep.isSet()) {
            globals.get().invocation().changed();
        }
        Interrupts interrupts = Interrupts.ofThisThread();
        try (interrupts) {
            benchmark.run();
        } catch (RuntimeException e) {
            throw cleanUpAfter(Thread.interrupted() ? interrupted(e) : e);
        }
        cleanUp(false);
    }

    /** Like {@link #run(int, Runnable)}, for a plan whose value size the user has chosen. */
    void run(LoadPlan plan, Runnable benchmark) {
        emptyValues = plan.size() == 0;
        run(plan.keys(), benchmark);
    }

    private Failure interrupted(RuntimeException cause) {
        // Only a command inside raftctl's shell reports that the outcome of a write is unknown. A
        // standalone command exits with INTERRUPTED, the usual code for Ctrl-C.
        boolean unknown = globals.get().invocation().isNested()
                && cause instanceof Failure failure
                && failure.code() == ErrorCode.UNKNOWN_OUTCOME;
        return new Failure(
                unknown ? ErrorCode.UNKNOWN_OUTCOME : ErrorCode.INTERRUPTED,
                keep.isSet()
                        ? "interrupted; writes in flight may still take effect"
                        : "interrupted");
    }

    /** Cleans up after a failed benchmark, and returns the error to report. */
    private RuntimeException cleanUpAfter(RuntimeException error) {
        try {
            cleanUp(true);
            return error;
        } catch (Failure leftovers) {
            if (!(error instanceof Failure failure)) {
                return leftovers;
            }
            List<String> details = new ArrayList<>(failure.details());
            details.add(String.valueOf(leftovers.getMessage()));
            details.addAll(leftovers.details());
            List<Step> next = new ArrayList<>(failure.next());
            next.addAll(leftovers.next());
            return failure.withDetails(details).withNext(next);
        }
    }

    private void cleanUp(boolean aborted) {
        if (keep.isSet()) {
            return;
        }
        if (runs.stream().anyMatch(LoadRun::sawAnotherRun)) {
            // Another benchmark is using the same keys. Keep the keys, because that benchmark would
            // report each deleted key as a lost write.
            globals.get()
                    .say("The keys under bench/ were not deleted, because another"
                            + " benchmark is using them");
            globals.get()
                    .say("  next: " + SuggestedCommands.of(globals.get()).address(deleteAdvice()));
            return;
        }
        long deleted = delete(aborted);
        if (!globals.get().format().isJson()) {
            globals.get().say("Deleted the " + Phrases.count(deleted, "key") + " that bench wrote");
        }
    }

    private long delete(boolean aborted) {
        Interrupts interrupts = Interrupts.ofThisThread();
        try (interrupts;
                ClusterClient client = client()) {
            StoredKeys stored = new StoredKeys(client, keys);
            if (aborted) {
                stored.awaitPendingWrites();
            }
            return stored.delete(
                    value -> runs.stream().anyMatch(run -> run.wrote(value)),
                    globals.get().progress());
        } catch (Failure e) {
            String cause = Thread.interrupted() ? "interrupted" : e.getMessage();
            throw new Failure(
                            ErrorCode.PARTLY_DONE,
                            "bench left up to " + Phrases.count(keys, "key")
                                    + " in the cluster, under bench/")
                    .withDetails(List.of("a cleanup request failed: " + cause))
                    .withNext(deleteAdvice());
        }
    }

    /**
     * Returns advice on deleting leftover keys. The suggested command is another benchmark that
     * measures for only 1 ms. That benchmark first overwrites all the leftover keys, and then
     * deletes them in its own cleanup.
     */
    private Step deleteAdvice() {
        List<String> size = emptyValues ? List.of("--size", "0") : List.of();
        return Step.note("to delete them later:")
                .command("bench", "get", "--keys", keys, size, "--duration", "1ms");
    }

    private ClientOptions reach() {
        return globals.get().clients().reach(Globals.REQUEST_TIMEOUT);
    }

    private ClusterClient client() {
        return new ClusterClient(reach(), cluster, ClusterMemory.strict());
    }
}
