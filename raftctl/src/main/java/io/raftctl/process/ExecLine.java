package io.raftctl.process;

import io.raftd.text.RawBytes;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Builds the command line that starts a user's command as a shell would have started it. Where Java
 * cannot do that itself, small programs go first, and each replaces itself with the next.
 */
final class ExecLine {
    /** Before Java 20, a child inherits the JVM's blocked SIGQUIT. */
    private static final List<String> UNBLOCK_QUIT = Runtime.version().feature() < 20
            ? ifItRuns("env", "--default-signal=QUIT", "--", "nice", "-n", "0", "--")
            : List.of();

    /** The dot keeps the shell from dropping newlines at the end of a word. */
    private static final String DECODE = "for _word do shift; case $_word in *\\\\*)"
            + " _word=$(printf %b. \"$_word\"); _word=${_word%.};; esac;"
            + " set -- \"$@\" \"$_word\"; done; exec \"$@\"";

    private ExecLine() {}

    static List<String> of(List<String> words, boolean ownSession, Map<String, String> variables) {
        List<String> line = new ArrayList<>(UNBLOCK_QUIT);
        if (ownSession) {
            line.addAll(Host.LOCAL.detached(List.of()));
        }
        if (words.stream().anyMatch(RawBytes::occurIn)) {
            // Java can pass only text, so a shell turns escapes back into the bytes.
            String pwd = variables.containsKey("PWD") ? "" : "unset PWD; ";
            line.addAll(List.of("/bin/sh", "-c", pwd + DECODE, "raftctl"));
            words.forEach(word -> line.add(escape(word)));
        } else {
            line.addAll(words);
        }
        return line;
    }

    private static String escape(String word) {
        StringBuilder escaped = new StringBuilder();
        for (byte b : RawBytes.encode(word)) {
            escaped.append(b < 0 || b == '\\' ? "\\0" + Integer.toOctalString(b & 0xff) : (char) b);
        }
        return escaped.toString();
    }

    /**
     * Returns the words if they can start a program, and otherwise none. The option of env needs
     * coreutils 8.31. Without nice, env would take a program with = in its name for a variable.
     */
    private static List<String> ifItRuns(String... prefix) {
        ProcessBuilder trial = new ProcessBuilder(prefix)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        trial.command().add("true");
        try {
            return trial.start().onExit().join().exitValue() == 0 ? List.of(prefix) : List.of();
        } catch (IOException missing) {
            return List.of();
        }
    }
}
