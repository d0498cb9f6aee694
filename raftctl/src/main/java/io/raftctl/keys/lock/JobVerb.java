package io.raftctl.keys.lock;

import io.raftctl.cli.CodedException;
import io.raftctl.cli.CommandExit;
import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Option;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.process.StopSignals;
import io.raftd.client.api.RaftdException;
import io.raftd.protocol.ErrorCode;
import io.raftd.units.Quantities;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;

/**
 * The base class of {@code raftctl lock}, {@code elect} and {@code once}, which all run a user's
 * command while holding a lock. It defines their common arguments and exit codes.
 */
abstract class JobVerb extends Verb {
    private final Value<String> name;
    private final Value<List<String>> command;
    private final Option<Duration> ttl;
    private final Option<Duration> grace;
    private final Flag noFence;

    JobVerb(Effect effect, String help) {
        super(effect, help);
        name = syntax.option("LOCK", String.class, LockNames::parse, "the name of the lock")
                .required();
        command = syntax.text("CMD", "the program and its arguments; no shell is used")
                .oneOrMore();
        ttl = syntax.last().duration("--ttl DURATION", """
                how long the lock lasts if raftctl cannot reach the cluster (default 15s)
                """);
        grace = syntax.last()
                .option("--grace DURATION", Duration.class, JobVerb::durationOrZero, """
                how long CMD has to stop after SIGTERM, before it gets SIGKILL; must be at least
                500ms shorter than --ttl (default 5s)
                """);
        noFence = syntax.last().flag("--no-fence", """
                let CMD write to raftd even after the lock is lost
                """);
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
        return command.get();
    }

    @Override
    protected final void run() {
        checkSeparator();
        LockTimes times = LockTimes.of(ttl.get(), grace.get());
        // At a prompt for the password, Ctrl-C is not yet a signal for the job.
        globals().connection().login().get();
        try (StopSignals signals = new StopSignals()) {
            try (LockedJob job = new LockedJob(
                    globals(), name.get(), command.get(), times, !noFence.isSet(), signals)) {
                exitWith(run(job));
            } catch (InterruptedException e) {
                exitWith(signals.exit());
            } catch (RaftdException | CodedException | UncheckedIOException e) {
                if (Thread.interrupted()) {
                    exitWith(signals.exit());
                    return;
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
        int start = words.size() - command.get().size();
        int separator = words.indexOf("--");
        if (separator < 0
                ? !words.subList(start, words.size()).equals(command.get())
                : separator != start - 1) {
            throw Failure.usage("cannot tell where raftctl's arguments end and CMD begins")
                    .withNext("write the lock's name and all options, then --, then CMD");
        }
    }
}
