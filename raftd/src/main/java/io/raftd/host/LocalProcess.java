package io.raftd.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Another process, as {@code /proc} shows it. It can end at any moment, or be another user's, so
 * what cannot be read counts as absent.
 */
record LocalProcess(ProcessHandle handle) {
    private static final String MAIN_CLASS = "io.raftd.Main";

    /** A question about a link in {@code /proc/PID/fd}. */
    interface DescriptorTest {
        boolean test(Path descriptor) throws IOException;
    }

    long pid() {
        return handle.pid();
    }

    /** Returns the id that the process sees, which is another one in a container. */
    long ownPid() {
        String ids = status("NSpid");
        return ids.isEmpty() ? pid() : Long.parseLong(ids.substring(ids.lastIndexOf('\t') + 1));
    }

    /** Returns whether this is raftd. A killed process has no command line while it ends. */
    boolean isNode() {
        return List.of(read("cmdline").split("\0")).contains(MAIN_CLASS)
                || List.of(handle.info().arguments().orElse(new String[0])).contains(MAIN_CLASS);
    }

    /** Sends SIGHUP, for which Java has no method, and returns whether that was allowed. */
    boolean hangUp() throws IOException, InterruptedException {
        return new ProcessBuilder("/bin/sh", "-c", "kill -HUP " + pid())
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor()
                == 0;
    }

    boolean isFrozen() {
        return status("State").startsWith("T");
    }

    /** Returns whether the process has ended. Its parent may never collect it. */
    boolean isGone() {
        return !handle.isAlive()
                || status("State").startsWith("Z") && status("Threads").equals("1");
    }

    boolean hasOpen(DescriptorTest wanted) {
        return descriptor(wanted).isPresent();
    }

    Optional<Path> descriptor(DescriptorTest wanted) {
        try (Stream<Path> descriptors = Files.list(file("fd"))) {
            return descriptors
                    .filter(descriptor -> {
                        try {
                            return wanted.test(descriptor);
                        } catch (IOException closed) {
                            return false;
                        }
                    })
                    .findFirst();
        } catch (IOException | UncheckedIOException goneOrForeign) {
            return Optional.empty();
        }
    }

    /** Returns false for a process in a container, where the same path means another file. */
    boolean hasOurRoot() throws IOException {
        return Files.isSameFile(file("root"), Path.of("/"));
    }

    /** Returns the directory of an open file, also if the process has mounts of its own. */
    Path directoryOf(Path descriptor) throws IOException {
        return file("root" + Files.readSymbolicLink(descriptor)).resolveSibling(".");
    }

    private String status(String field) {
        return read("status")
                .lines()
                .filter(line -> line.startsWith(field + ":"))
                .map(line -> line.substring(field.length() + 1).strip())
                .findFirst()
                .orElse("");
    }

    private String read(String name) {
        try {
            return Files.readString(file(name), ISO_8859_1);
        } catch (IOException goneOrForeign) {
            return "";
        }
    }

    private Path file(String name) {
        return Path.of("/proc/" + pid(), name);
    }

    @Override
    public String toString() {
        return "process " + pid();
    }
}
