package io.raftctl.shell;

import io.raftctl.cli.PasswordInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.utils.InfoCmp.Capability;

/**
 * The standard input of a command that runs in the interactive shell.
 *
 * <p>Input is read through the line editor, so that the terminal has only one reader. If the
 * command has just printed a question, that question becomes the editor's prompt. Ctrl-D ends the
 * input, and Ctrl-C cancels the command.
 */
final class PromptInput extends InputStream implements PasswordInput.Editor {
    private final Terminal terminal;
    private final LineReader reader;
    private final LineTrackingOutput questions;
    private byte[] line = {};
    private int position;
    private boolean ended;

    /**
     * Creates the input for one command.
     *
     * @param questions the stream on which the command prints its questions to the user
     */
    PromptInput(Terminal terminal, LineReader reader, LineTrackingOutput questions) {
        this.terminal = terminal;
        this.reader = reader;
        this.questions = questions;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] to, int from, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (position == line.length && !fill()) {
            return -1;
        }
        int n = Math.min(length, line.length - position);
        System.arraycopy(line, position, to, from, n);
        position += n;
        return n;
    }

    /** On a dumb terminal, JLine only prints over the echo, and never stops doing so. */
    @Override
    public boolean canHide() {
        return !JobControl.isDumb(terminal);
    }

    @Override
    public String readHidden(String question) throws InterruptedIOException {
        try {
            return reader.readLine(question.replace("%", "%%"), '\0');
        } catch (EndOfFileException e) {
            return "";
        } catch (UserInterruptException e) {
            throw new InterruptedIOException("interrupted");
        }
    }

    private boolean fill() throws IOException {
        if (ended) {
            return false;
        }
        String question = questions.take();
        if (!question.isEmpty() && !JobControl.isDumb(terminal)) {
            // Erase the question, because the editor prints it again as its prompt.
            terminal.puts(Capability.carriage_return);
            terminal.puts(Capability.clr_eol);
        } else {
            question = "";
        }
        try {
            String text = reader.readLine(question.replace("%", "%%"));
            line = (text + "\n").getBytes(StandardCharsets.UTF_8);
            position = 0;
            return true;
        } catch (EndOfFileException e) {
            ended = true;
            return false;
        } catch (UserInterruptException e) {
            throw new InterruptedIOException("interrupted");
        }
    }
}
