package io.raftctl.lab.playground;

import io.raftctl.cli.process.Host;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Stops the nodes of a local cluster when this process dies, even by SIGKILL.
 *
 * <p>The reaper is a child shell that waits on a pipe from this process. The pipe closes when this
 * process dies. The shell then runs {@code raftctl playground down} for the nodes, unless
 * {@link #dismiss} was called first.
 */
final class NodeReaper {
    private static final String SCRIPT = "read -r word; [ \"$word\" = dismissed ] || exec \"$@\"";

    private final Process shell;

    private NodeReaper(Process shell) {
        this.shell = shell;
    }

    static NodeReaper of(Path playground, List<LocalNode> nodes) {
        List<String> words = new ArrayList<>(List.of("sh", "-c", SCRIPT, "raftctl"));
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(List.of("-cp", System.getProperty("java.class.path"), "io.raftctl.Main"));
        words.addAll(List.of("playground", "down", "--quiet", "--dir", playground.toString()));
        nodes.forEach(node -> words.add(node.id()));
        try {
            return new NodeReaper(new ProcessBuilder(Host.LOCAL.detached(words))
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start());
        } catch (IOException e) {
            throw PlaygroundException.failed("cannot run sh", e);
        }
    }

    /** Makes the reaper exit without stopping the nodes. */
    void dismiss() {
        try (OutputStream pipe = shell.getOutputStream()) {
            pipe.write("dismissed\n".getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new UncheckedIOException("the cleanup process has exited", e);
        }
    }
}
