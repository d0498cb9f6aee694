package io.raftctl.cli.process;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A test command that starts several processes, which are hard to find and stop. The processes hide
 * in different ways: by outliving their parent, clearing their environment, or starting a new
 * session.
 */
public final class ProcessTree implements AutoCloseable {
    public static final Duration BOUND = Duration.ofSeconds(60);
    private static final int PROCESSES = 6;
    private static final String SCRIPT = """
        leaf='echo $$ >>"$0"; exec sleep 300'
        sh -c 'sh -c "$1" "$0"; :' "$0" "$leaf" &
        (sh -c "$leaf" "$0" &)
        (env -i sh -c "$leaf" "$0" &)
        env -i setsid sh -c "$leaf" "$0" &
        (setsid sh -c "$leaf" "$0" &)
        echo $$ >>"$0"
        wait
        """;

    private final Path file;

    public ProcessTree(Path directory) throws IOException {
        file = Files.createTempFile(directory, "pids", "");
    }

    /** Returns the command, which runs the shell code {@code prelude} first. */
    public List<String> command(String prelude) {
        return List.of("sh", "-c", prelude + "\n" + SCRIPT, file.toString());
    }

    public void awaitStart() {
        await().atMost(BOUND).until(() -> running().size() == PROCESSES);
    }

    public void awaitEnd() {
        await().atMost(BOUND)
                .pollInterval(Duration.ofMillis(5))
                .until(this::running, List::isEmpty);
    }

    public List<ProcessHandle> running() throws IOException {
        return running(file);
    }

    /** Returns the live processes among the ids in a file. A zombie has no command. */
    public static List<ProcessHandle> running(Path pids) throws IOException {
        return Files.readAllLines(pids).stream()
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                .filter(process -> process.info().command().isPresent())
                .toList();
    }

    @Override
    public void close() throws IOException {
        running().forEach(ProcessHandle::destroyForcibly);
    }
}
