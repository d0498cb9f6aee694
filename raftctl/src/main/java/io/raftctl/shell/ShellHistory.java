package io.raftctl.shell;

import io.raftctl.cli.Console;
import io.raftctl.cli.TypedPasswords;
import io.raftd.files.FileProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The commands that the user has typed in this session and in earlier ones, oldest first. */
final class ShellHistory {
    private final List<String> lines = new ArrayList<>();
    private final @Nullable Path directory;
    private final Consumer<String> say;
    private @Nullable HistoryFile file;

    /** Loads the history. If it cannot be saved, {@code say} gets the reason. */
    ShellHistory(Console console, Consumer<String> say) {
        this.say = say;
        directory = console.stateDirectory();
        if (directory == null) {
            say.accept("raftctl: cannot save the history: neither XDG_STATE_HOME nor HOME is set");
            return;
        }
        try {
            HistoryFile opened = HistoryFile.open(directory.resolve("history"));
            lines.addAll(opened.load());
            file = opened;
        } catch (IOException e) {
            stopSaving(e);
        }
    }

    List<String> lines() {
        return List.copyOf(lines);
    }

    /** Adds a command, unless it is a repeat, begins with a space, or may have a password. */
    void add(String text) {
        if (text.isBlank()
                || text.startsWith(" ")
                || !lines.isEmpty() && text.equals(lines.getLast())
                || TypedPasswords.mayOccurIn(text)) {
            return;
        }
        lines.add(text);
        if (lines.size() > HistoryFile.KEPT) {
            lines.removeFirst();
        }
        try {
            if (file != null) {
                file.add(text);
            }
        } catch (IOException e) {
            stopSaving(e);
        }
    }

    private void stopSaving(IOException why) {
        file = null;
        say.accept("raftctl: cannot save the history in " + directory + ": "
                + FileProblem.reason(why));
        say.accept("  next: set XDG_STATE_HOME to a writable directory, or use --no-history");
    }
}
