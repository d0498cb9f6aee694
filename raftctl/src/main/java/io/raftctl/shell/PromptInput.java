package io.raftctl.shell;

import java.io.InterruptedIOException;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jline.utils.InfoCmp.Capability;
import org.jspecify.annotations.Nullable;

/**
 * The standard input of a command that runs in the interactive shell.
 *
 * <p>Input is read through the line editor, so that the terminal has only one reader. If the
 * command has just printed a question, that question becomes the editor's prompt. Ctrl-D ends the
 * input, and Ctrl-C cancels the command.
 */
final class PromptInput extends LineInput {
    private final Terminal terminal;
    private final LineReader reader;
    private final LineTrackingOutput questions;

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

    @Override
    protected @Nullable String nextLine() throws InterruptedIOException {
        String question = questions.take();
        if (!question.isEmpty() && !JobControl.isDumb(terminal)) {
            // Erase the question, because the editor prints it again as its prompt.
            terminal.puts(Capability.carriage_return);
            terminal.puts(Capability.clr_eol);
        } else {
            question = "";
        }
        try {
            return reader.readLine(question.replace("%", "%%"));
        } catch (EndOfFileException e) {
            return null;
        } catch (UserInterruptException e) {
            throw new InterruptedIOException("interrupted");
        }
    }
}
