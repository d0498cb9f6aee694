package io.raftd.logging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.slf4j.event.Level;

/** Tells systemd's journal the priority of each line. See sd-daemon(3). */
public enum SystemdJournal {
    STDOUT(1),
    STDERR(2);

    private final boolean connected;

    SystemdJournal(int descriptor) {
        connected = isJournal(Path.of("/proc/self/fd/" + descriptor));
    }

    /** Compares the stream with the variable, which a child with other streams inherits too. */
    private static boolean isJournal(Path stream) {
        String journal = System.getenv("JOURNAL_STREAM");
        try {
            return journal != null
                    && journal.equals(Files.getAttribute(stream, "unix:dev") + ":"
                            + Files.getAttribute(stream, "unix:ino"));
        } catch (IOException withoutProc) {
            return false;
        }
    }

    /** Puts a priority before each of some complete lines, if this stream leads to the journal. */
    public String mark(Level level, String lines) {
        String priority = switch (level) {
            case ERROR -> "<3>";
            case WARN -> "<4>";
            case INFO -> "<6>";
            case DEBUG, TRACE -> "<7>";
        };
        return connected
                ? lines.lines().map(line -> priority + line + "\n").collect(Collectors.joining())
                : lines;
    }
}
