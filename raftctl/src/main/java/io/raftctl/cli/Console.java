package io.raftctl.cli;

import io.raftd.files.ProgramFiles;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The standard streams and environment variables of a command. */
public record Console(
        InputStream in, OutputStream out, PrintStream err, Map<String, String> environment) {
    /**
     * Returns whether a stream is a terminal, as detected by the launcher script.
     *
     * @param stream {@code STDIN}, {@code STDOUT} or {@code STDERR}
     */
    public boolean isTerminal(String stream) {
        return "1".equals(environment.get("RAFTCTL_" + stream + "_TTY"));
    }

    /**
     * Returns the directory in which raftctl keeps state between runs. Returns null if neither
     * {@code XDG_STATE_HOME} nor {@code HOME} is an absolute path.
     */
    public @Nullable Path stateDirectory() {
        Path state = Path.of(environment.getOrDefault("XDG_STATE_HOME", ""));
        Path home = Path.of(environment.getOrDefault("HOME", ""));
        Path base = state.isAbsolute() ? state : home.resolve(".local").resolve("state");
        return base.isAbsolute() ? base.resolve("raftctl") : null;
    }

    /**
     * Returns the directory of the user's settings. Returns null if neither {@code XDG_CONFIG_HOME}
     * nor {@code HOME} is an absolute path.
     */
    @Nullable
    Path configDirectory() {
        Path config = Path.of(environment.getOrDefault("XDG_CONFIG_HOME", ""));
        Path base = config.isAbsolute()
                ? config
                : Path.of(environment.getOrDefault("HOME", ""), ".config");
        return base.isAbsolute() ? base.resolve("raftctl") : null;
    }

    /** Returns the streams and the environment of this process. */
    public static Console ofProcess() {
        // This must precede the first use of the environment.
        ProgramFiles.avoidSpawnHelper();
        PrintStream err = new PrintStream(
                new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
        return new Console(
                System.in, new FileOutputStream(FileDescriptor.out), err, System.getenv());
    }

    /** Returns the width of standard output, which has no limit unless it is a terminal. */
    public int columns() {
        if (!isTerminal("STDOUT")) {
            return Integer.MAX_VALUE;
        }
        String number = "[1-9][0-9]{0,4}";
        String given = environment.getOrDefault("COLUMNS", "");
        String width = given.matches(number) ? given : terminalWidth();
        return width.matches(number) ? Integer.parseInt(width) : 80;
    }

    private static String terminalWidth() {
        ProcessBuilder stty = new ProcessBuilder("stty", "size")
                .redirectInput(new File("/dev/tty"))
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        try (InputStream answer = stty.start().getInputStream()) {
            String size = new String(answer.readAllBytes(), StandardCharsets.UTF_8).strip();
            return size.substring(size.indexOf(' ') + 1);
        } catch (IOException unknown) {
            return "";
        }
    }
}
