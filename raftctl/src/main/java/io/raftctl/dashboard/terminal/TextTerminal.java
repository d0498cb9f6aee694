package io.raftctl.dashboard.terminal;

import com.googlecode.lanterna.TerminalSize;
import com.googlecode.lanterna.terminal.ansi.ANSITerminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;

/**
 * The terminal on which the Lanterna UI library draws the dashboard. This class reads and writes
 * plain streams, and gets the terminal's size from the JLine library.
 */
final class TextTerminal extends ANSITerminal {
    /** The size to assume if the terminal reports none. */
    private static final TerminalSize DEFAULT_SIZE = new TerminalSize(80, 24);

    private final Terminal system;
    private volatile TerminalSize size;

    TextTerminal(Terminal system, InputStream in, OutputStream out) {
        super(new WholeMouseReports(in), out, StandardCharsets.UTF_8);
        getInputDecoder().addProfile(() -> List.of(new SgrMousePattern()));
        this.system = system;
        size = measure(system);
    }

    /**
     * Asks JLine for the size. Callers cache the result, because JLine may start a subprocess for
     * each query.
     */
    private static TerminalSize measure(Terminal system) {
        Size size = system.getSize();
        return size.getColumns() < 1 || size.getRows() < 1
                ? DEFAULT_SIZE
                : new TerminalSize(size.getColumns(), size.getRows());
    }

    /** Measures the terminal again and notifies Lanterna's resize listeners. */
    void resized() throws IOException {
        size = measure(system);
        getTerminalSize();
    }

    @Override
    protected TerminalSize findTerminalSize() {
        return size;
    }
}
