package io.raftd.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
        return nodeArguments() != null;
    }

    /** Returns the arguments that raftd got, or null if this is another program. */
    @Nullable
    List<String> nodeArguments() {
        List<String> words = words("cmdline");
        if (words.isEmpty()) {
            words = List.of(handle.info().arguments().orElse(new String[0]));
        }
        int main = words.indexOf(MAIN_CLASS);
        return main < 0 ? null : words.subList(main + 1, words.size());
    }

    Map<String, String> environment() {
        return words("environ").stream()
                .map(entry -> entry.split("=", 2))
                .filter(parts -> parts.length == 2)
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1], (a, _) -> a));
    }

    Optional<Path> workingDirectory() {
        try {
            return Optional.of(target(file("cwd")));
        } catch (IOException goneOrForeign) {
            return Optional.empty();
        }
    }

    /** Returns the path that a link in {@code /proc} leads to, or led to before a deletion. */
    static Path target(Path link) throws IOException {
        return Path.of(Files.readSymbolicLink(link).toString().replaceFirst(" \\(deleted\\)$", ""));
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

    /** Returns whether the kernel shows this process the other's files. */
    boolean isInspectable() {
        return Files.isDirectory(file("root"));
    }

    /**
     * Returns whether a real path means the same to both processes, although the other may have
     * mounts of its own. If the file is absent, its nearest existing directory decides.
     */
    boolean sees(Path real) throws IOException {
        Path existing = real;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        try {
            return hasOurRoot() && Files.isSameFile(file("root" + existing), existing);
        } catch (NoSuchFileException goneOrHidden) {
            return false;
        }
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

    /** Reads a file in which a NUL ends each word. */
    private List<String> words(String name) {
        List<String> words =
                List.of(new String(read(name).getBytes(ISO_8859_1), UTF_8).split("\0", -1));
        return words.subList(0, words.size() - 1);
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
