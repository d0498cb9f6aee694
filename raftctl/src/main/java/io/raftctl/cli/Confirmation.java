package io.raftctl.cli;

import io.raftd.protocol.ErrorCode;
import io.raftd.text.TerminalText;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** Asks before a verb takes something away, unless {@code --yes} has answered already. */
public final class Confirmation {
    private final Console console;
    private final ConnectionOptions connection;
    private final Flag yes;

    Confirmation(Syntax syntax, Console console, ConnectionOptions connection) {
        this.console = console;
        this.connection = connection;
        yes = syntax.flag("-y --yes", "do not ask for confirmation").inherited();
    }

    void inherit(Confirmation outer) {
        yes.inherit(outer.yes);
    }

    /** Returns whether {@code --yes} was given. */
    public boolean isGiven() {
        return yes.isSet();
    }

    /**
     * Asks the user to confirm an action, unless {@code --yes} was given. Throws a failure if the
     * user declines or standard input is not a terminal. If the context is marked as production,
     * the user must confirm by typing the context's name.
     *
     * @param question the whole question, such as "Remove n2? Its data can never join again."
     * @param details lines to print before the question
     */
    public void ask(String question, String... details) {
        if (isGiven()) {
            return;
        }
        if (!console.isTerminal("STDIN")) {
            throw Failure.usage("cannot ask for confirmation without a terminal")
                    .unchanged()
                    .withDetails(List.of(question))
                    .withNext("add --yes to confirm");
        }
        for (String line : details) {
            console.err().println(TerminalText.escape(line));
        }
        String name = connection.production();
        String prompt = name == null
                ? " [y/N] "
                : "\nThe context " + name + " is marked as production. Type its name to confirm: ";
        console.err().print(TerminalText.escape(question) + prompt);
        console.err().flush();
        String answer = answer().strip();
        if (name == null
                ? !answer.toLowerCase(Locale.ROOT).matches("y|yes")
                : !answer.equals(name)) {
            throw new Failure(ErrorCode.FAILED, "not confirmed").unchanged();
        }
    }

    private String answer() {
        try {
            InputStreamReader in = new InputStreamReader(console.in(), StandardCharsets.UTF_8);
            String line = new BufferedReader(in).readLine();
            return line == null ? "" : line;
        } catch (InterruptedIOException e) {
            throw new Failure(ErrorCode.INTERRUPTED, "interrupted").unchanged();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
