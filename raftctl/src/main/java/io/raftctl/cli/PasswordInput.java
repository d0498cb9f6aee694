package io.raftctl.cli;

import io.raftd.files.FileProblem;
import io.raftd.files.TextFile;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.TerminalText;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Reads a password from a file or from the terminal. */
public final class PasswordInput {
    /** A standard input that owns the terminal, and therefore has to ask by itself. */
    public interface Editor {
        boolean canHide();

        /** Reads a line without showing it. */
        String readHidden(String question) throws InterruptedIOException;
    }

    private static final int MAX_FILE_BYTES = 1024;
    private static final int INTERRUPTED = 130;

    /** The blank lines around a password. Spaces in its own line belong to it. */
    private static final String BLANK_LINES = "\\n[\\h\\n]*\\z|\\A[\\h\\n]*\\n(?=\\h*[^\\h\\n])";

    /** Java's own console needs standard input and output to be the terminal, and no pipe. */
    private static final String PROMPT = """
        exec </dev/tty 2>/dev/tty
        saved=$(stty -g) || exit
        trap 'stty "$saved"; echo >&2' EXIT
        trap 'exit 130' HUP INT QUIT TERM
        stty -echo
        printf %s "$1" >&2
        IFS= read -r password
        printf %s "$password"
        """;

    private PasswordInput() {}

    /** Returns the only line of a file. The file {@code -} is standard input, without echo. */
    public static String read(Console console, Path file) {
        boolean stdin = file.toString().equals("-");
        String typed = stdin && console.isTerminal("STDIN") ? ask(console, "Password: ") : null;
        if (typed != null) {
            return typed;
        }
        String name = stdin ? "standard input" : file.toString();
        String text;
        try (TextFile in = stdin ? new TextFile(console.in(), name) : TextFile.open(file)) {
            text = in.readAll(MAX_FILE_BYTES).replaceAll(BLANK_LINES, "");
        } catch (InterruptedIOException e) {
            throw interrupted();
        } catch (IOException e) {
            throw Failure.usage(
                            "cannot read the password from " + name + ": " + FileProblem.reason(e))
                    .withNext("use a readable file that contains the password on a single line");
        }
        if (text.isEmpty() || text.contains("\n")) {
            throw Failure.usage(name + (text.isEmpty() ? " is empty" : " has several lines"))
                    .withNext("put the password there, on a single line");
        }
        return text;
    }

    /** Asks on the terminal, without showing the answer. Returns null if there is no terminal. */
    public static @Nullable String ask(Console console, String question) {
        if (!console.isTerminal("STDIN") && !console.isTerminal("STDERR")) {
            return null;
        }
        String safe = TerminalText.escape(question);
        try {
            String answer = console.in() instanceof Editor editor && editor.canHide()
                    ? editor.readHidden(safe)
                    : askOnTerminal(safe);
            if (answer != null && answer.isEmpty()) {
                throw Failure.usage("the password is empty")
                        .withNext("run this command again, and enter a password");
            }
            return answer;
        } catch (InterruptedIOException e) {
            throw interrupted();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static @Nullable String askOnTerminal(String question) throws IOException {
        Process prompt = new ProcessBuilder("/bin/sh", "-c", PROMPT, "raftctl", question)
                .redirectError(Redirect.DISCARD)
                .start();
        try {
            int exit = prompt.waitFor();
            if (exit == INTERRUPTED) {
                throw interrupted();
            }
            byte[] answer = prompt.getInputStream().readAllBytes();
            return exit == 0 ? new String(answer, StandardCharsets.UTF_8) : null;
        } catch (InterruptedException e) {
            prompt.toHandle().destroy();
            prompt.onExit().join();
            Thread.currentThread().interrupt();
            throw interrupted();
        }
    }

    private static Failure interrupted() {
        return new Failure(ErrorCode.INTERRUPTED, "interrupted").unchanged();
    }
}
