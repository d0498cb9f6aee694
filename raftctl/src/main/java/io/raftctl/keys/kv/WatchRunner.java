package io.raftctl.keys.kv;

import io.raftctl.cli.Globals;
import io.raftctl.cli.output.Text;
import io.raftctl.cli.process.ChildCommand;
import io.raftctl.cli.process.StopSignals;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs the user's command for each change that {@code raftctl kv watch} sees. With
 * {@code --settle}, the command runs once per burst instead. A burst is a series of changes that
 * ends when nothing has changed for the settle time.
 */
final class WatchRunner implements WatchHandler {
    /**
     * The maximum length of a burst, as a multiple of {@code --settle}. Without this limit,
     * constant changes could delay the command for ever.
     */
    static final int LONGEST_BURST = 60;

    /** Ends the watch with an exit code, because its command has failed or was stopped. */
    static final class Stopped extends RuntimeException {
        final int exit;

        Stopped(int exit) {
            this.exit = exit;
        }
    }

    private final Globals globals;
    private final ChildCommand command;
    private final Duration settle;
    private final @Nullable ResumeFile file;
    private final StopSignals signals;

    /**
     * The notice that the command will receive for the current burst. This is the burst's last
     * change, unless the burst includes a {@code RESYNC} notice, which reports missed changes and
     * takes priority.
     */
    private @Nullable ChangeNotice pending;

    private long changes;
    private long firstAt;
    private long lastAt;

    /** Creates a runner. If {@code settle} is zero, the command runs once for each change. */
    WatchRunner(
            Globals globals,
            List<String> words,
            Duration settle,
            @Nullable ResumeFile file,
            StopSignals signals) {
        this.globals = globals;
        this.settle = settle;
        this.file = file;
        this.signals = signals;
        ChildCommand plain = new ChildCommand(globals, words, ChildCommand.GRACE);
        command = file == null
                ? plain
                : new PlaceKeeper(globals, file).around(words, plain.environment());
    }

    @Override
    public void accept(ChangeNotice notice, WatchPlace after) {
        if (notice.type() == ChangeNotice.Type.SYNCED) {
            return;
        }
        lastAt = System.nanoTime();
        if (pending == null) {
            firstAt = lastAt;
        }
        if (pending == null || pending.type() != ChangeNotice.Type.RESYNC) {
            pending = notice;
        }
        changes += notice.type() == ChangeNotice.Type.RESYNC ? 0 : 1;
        if (settle.isZero()) {
            run(notice, after);
        }
    }

    @Override
    public Duration patience() {
        if (pending == null) {
            return WatchHandler.super.patience();
        }
        long now = System.nanoTime();
        return Collections.min(List.of(
                settle.minusNanos(now - lastAt),
                settle.multipliedBy(LONGEST_BURST).minusNanos(now - firstAt)));
    }

    @Override
    public void flush(WatchPlace place) {
        if (pending != null && patience().isNegative()) {
            run(pending, place);
        } else if (pending == null && file != null) {
            file.save(place);
        }
    }

    private void run(ChangeNotice notice, WatchPlace after) {
        describe(notice, command.environment());
        if (file != null) {
            file.storeValue(notice.value());
            file.prepare(after);
        }
        globals.invocation().changed();
        ChildCommand.Result result =
                command.run(signals, file == null ? notice.value() : new byte[0]);
        if (result.status() == 0 && file != null) {
            file.renamed(after);
        }
        if (result.signalled()) {
            throw new Stopped(signals.exit());
        }
        if (result.status() != 0) {
            globals.say("The command exited with code " + result.status() + " while handling the "
                    + notice.word()
                    + (notice.key().length == 0 ? "" : " of '" + Text.printable(notice.key()) + "'")
                    + " at revision " + notice.revision());
            throw new Stopped(result.status());
        }
        pending = null;
        changes = 0;
    }

    private void describe(ChangeNotice notice, Map<String, String> variables) {
        String key = Text.utf8(notice.key());
        variables.put("RAFTCTL_EVENT", notice.word());
        variables.put("RAFTCTL_EVENTS", Long.toString(changes));
        variables.put("RAFTCTL_REVISION", Long.toString(notice.revision()));
        variables.put(
                "RAFTCTL_KEY",
                key == null || key.indexOf(0) >= 0 ? Text.printable(notice.key()) : key);
    }
}
