package io.raftctl.keys.kv;

import static java.util.Objects.requireNonNull;

import io.raftctl.cli.Effect;
import io.raftctl.cli.Failure;
import io.raftctl.cli.Flag;
import io.raftctl.cli.Option;
import io.raftctl.cli.Value;
import io.raftctl.cli.Verb;
import io.raftctl.cli.process.StopSignals;
import io.raftd.client.api.RaftdClient;
import io.raftd.client.api.RaftdException;
import io.raftd.protocol.ErrorCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code raftctl kv watch}, which watches the keys that have a given prefix. For each
 * change, it prints a line or runs the user's command.
 */
final class KvWatchCommand extends Verb {
    private final Option<String> firstWord = syntax.text("PREFIX", """
            watch only keys that start with this text (default: all keys)
            """);
    private final Value<List<String>> otherWords =
            syntax.text("CMD", "the program and its arguments").repeatable();
    private final Option<Long> from =
            syntax.number("--from REVISION", "start watching at this revision");
    private final Flag initial = syntax.flag("--initial", """
            first print the current keys, and then the line 'synced'
            """);
    private final Option<Path> resume = syntax.path("--resume FILE", """
            save progress in FILE; the first run acts like --initial
            """);
    private final Value<Duration> settle =
            syntax.duration("--settle DURATION", """
            wait until no key has changed for this long, and then run CMD
            """).orElse(Duration.ZERO);

    KvWatchCommand() {
        super(Effect.READS_CLUSTER, """
                Print each change, or run a command for it
                Prints 'REVISION put KEY VALUE' or 'REVISION delete KEY'. Each change is printed
                exactly once and in order, even if nodes fail. The cluster keeps only a limited
                history of changes. If the watch needs a change that is no longer in the history,
                the watch exits with code 7. With --resume, the watch does not exit: it prints
                'resync' and the current keys, and then continues.

                If you pass CMD, it runs for one change at a time. The variables RAFTCTL_EVENT (put,
                delete or resync), RAFTCTL_KEY and RAFTCTL_REVISION describe the change. CMD gets
                the key's value on standard input. If CMD fails, the watch ends with CMD's exit
                code. With --resume, the watch retries that change when you start it again.

                With --settle, CMD runs only once for a burst of changes, and gets the last change
                of the burst. The variable RAFTCTL_EVENTS holds the number of changes in the
                burst. If the changes never pause, CMD still runs after %s times the --settle
                duration.
                $ raftctl kv watch config/ --initial -o jsonl
                $ raftctl kv watch jobs/ --resume jobs.place -- ./handle-job
                $ raftctl kv watch nginx/ --settle 1s -- systemctl reload nginx
                """.formatted(WatchRunner.LONGEST_BURST));
    }

    @Override
    protected boolean waitsLong() {
        return true;
    }

    @Override
    protected void run() throws IOException {
        List<String> command = userCommand();
        String prefix = prefix(command);
        checkOptions(command);
        // A watch that runs no command and has no resume file needs no cleanup. It therefore
        // installs no signal handler, and a signal ends it at once.
        try (StopSignals signals =
                        command.isEmpty() && resume.get() == null ? null : new StopSignals();
                ResumeFile file =
                        resume.get() == null ? null : new ResumeFile(resume.get(), prefix)) {
            WatchHandler handler = command.isEmpty()
                    ? new WatchPrinter(globals().output(), file)
                    : new WatchRunner(
                            globals(), command, settle.get(), file, requireNonNull(signals));
            try {
                watch(prefix, file, handler);
            } catch (WatchRunner.Stopped e) {
                exitWith(e.exit);
                return;
            } catch (InterruptedException | Failure | RaftdException e) {
                if (!(e instanceof InterruptedException) && !Thread.interrupted()) {
                    throw Failure.of(e);
                }
            }
            exitWith(signals == null ? ErrorCode.INTERRUPTED.exit() : signals.exit());
        }
    }

    private void watch(String prefix, @Nullable ResumeFile file, WatchHandler handler)
            throws IOException, InterruptedException {
        WatchPlace saved = null;
        if (file != null) {
            file.lock();
            new PlaceKeeper(globals(), file).awaitFormer();
            saved = file.read();
        }
        try (RaftdClient client = globals().clients().api()) {
            WatchReader reader = new WatchReader(globals(), client, prefix, handler);
            if (saved != null) {
                reader.resume(saved);
            } else if (from.get() != null) {
                reader.startAt(from.get());
            } else if (!initial.isSet() && file == null) {
                reader.skipPresentKeys();
            }
            reader.run(file != null);
        }
    }

    /**
     * Returns the words after {@code --}. They are taken from the raw arguments, because the parser
     * cannot distinguish the command's first word from the PREFIX argument.
     */
    @Override
    protected List<String> userCommand() {
        List<String> words = globals().invocation().arguments();
        int start = words.indexOf("--") + 1;
        if (start == words.size()) {
            throw Failure.usage("CMD is missing after --")
                    .withNext("specify a command, or omit --");
        }
        return start == 0 ? List.of() : words.subList(start, words.size());
    }

    private String prefix(List<String> command) {
        if (otherWords.get().size() > command.size()) {
            throw Failure.usage("unexpected argument '" + otherWords.get().getFirst() + "'")
                    .withNext("pass only one prefix; to run a program, put -- before its name");
        }
        return firstWord.get() == null || otherWords.get().size() < command.size()
                ? ""
                : firstWord.get();
    }

    private void checkOptions(List<String> command) {
        if (Collections.frequency(
                        List.of(from.get() != null, initial.isSet(), resume.get() != null), true)
                > 1) {
            throw Failure.usage("use only one of these options: --from, --initial, --resume");
        }
        if (from.get() != null) {
            KvCommand.revision("--from", from.get());
        }
        if (command.isEmpty()) {
            KvCommand.checkStreamFormat(globals(), "kv watch");
            if (!settle.get().isZero()) {
                throw Failure.usage("--settle needs a command").withNext("add -- CMD");
            }
        }
    }
}
