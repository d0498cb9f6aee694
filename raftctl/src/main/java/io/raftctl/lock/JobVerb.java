package io.raftctl.lock;

import io.raftctl.cli.CodedException;
import io.raftctl.cli.CommandExit;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Syntax;
import io.raftctl.cli.Verb;
import io.raftctl.process.StopSignals;
import io.raftd.client.api.RaftdException;
import io.raftd.protocol.ErrorCode;
import io.raftd.units.Quantities;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The base class of {@code raftctl lock}, {@code elect} and {@code once}, which all run a user's
 * command while holding a lock. It defines their common arguments and exit codes.
 */
abstract class JobVerb extends Verb implements Callable<Integer> {
    private String name = "";
    private List<String> command = List.of();
    private @Nullable Duration ttl;
    private @Nullable Duration grace;
    private boolean fenced = true;

    final void describeJob(Syntax syntax) {
        syntax.parameter("LOCK")
                .about("the name of the lock")
                .takes(String.class, LockNames::parse, value -> name = value);
        syntax.parameters("CMD", 1)
                .about("the program and its arguments; no shell is used")
                .takesAll(String.class, words -> command = words);
        syntax.option("--ttl")
                .label("DURATION")
                .about("how long the lock lasts if raftctl cannot reach the cluster (default"
                        + " 15s)")
                .takes(Duration.class, value -> ttl = value);
        syntax.option("--grace")
                .label("DURATION")
                .about("how long CMD has to stop after SIGTERM, before it gets SIGKILL; must be"
                        + " at least 500ms below --ttl (default 5s)")
                .takes(Duration.class, JobVerb::durationOrZero, value -> grace = value);
        syntax.option("--no-fence")
                .about("allow CMD's writes to raftd even after the lock is lost")
                .flag(on -> fenced = !on);
    }

    static Duration durationOrZero(String text) {
        return Quantities.duration(text).isZero()
                ? Duration.ZERO
                : Quantities.positiveDuration(text);
    }

    /** Does the subcommand's work and returns the exit code. */
    abstract int run(LockedJob job) throws InterruptedException;

    @Override
    protected final boolean waitsLong() {
        return true;
    }

    @Override
    protected final List<String> userCommand() {
        return command;
    }

    @Override
    public final Integer call() {
        checkSeparator();
        LockTimes times = LockTimes.of(ttl, grace);
        // At a prompt for the password, Ctrl-C is not yet a signal for the job.
        globals().connection().login().get();
        try (StopSignals signals = new StopSignals()) {
            try (LockedJob job = new LockedJob(globals(), name, command, times, fenced, signals)) {
                return run(job);
            } catch (InterruptedException e) {
                return signals.exit();
            } catch (RaftdException | CodedException | UncheckedIOException e) {
                if (Thread.interrupted()) {
                    return signals.exit();
                }
                Failure failure = Failure.of(e);
                throw failure.code() == ErrorCode.USAGE
                        ? failure
                        : failure.withExit(CommandExit.NOT_STARTED);
            }
        }
    }

    /**
     * Rejects the command line if the parser has mistaken part of the user's command for a raftctl
     * option or for the lock's name.
     */
    private void checkSeparator() {
        List<String> words = globals().invocation().arguments();
        int start = words.size() - command.size();
        int separator = words.indexOf("--");
        if (separator < 0
                ? !words.subList(start, words.size()).equals(command)
                : separator != start - 1) {
            throw Failure.usage("cannot tell where the command begins")
                    .withNext("write the lock's name and all options, then --, then the command");
        }
    }
}
