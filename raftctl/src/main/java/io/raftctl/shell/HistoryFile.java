package io.raftctl.shell;

import io.raftd.files.AtomicFile;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

/**
 * Stores the shell's command history in a file that only its owner can read.
 *
 * <p>Each command takes one line, with newlines and backslashes escaped. Commands are appended, so
 * several shells can share the file.
 */
final class HistoryFile {
    /** The number of commands to keep. The file is trimmed when it holds twice that number. */
    static final int KEPT = 1000;

    private static final Set<PosixFilePermission> OWNER_ONLY =
            PosixFilePermissions.fromString("rw-------");

    private static final FileAttribute<?> PRIVATE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private final Path file;

    private HistoryFile(Path file) {
        this.file = file;
    }

    /** Opens the file, and creates it if necessary. Fails if the file is not writable. */
    static HistoryFile open(Path file) throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        if (directory != null) {
            Files.createDirectories(directory, PRIVATE);
        }
        if (!Files.exists(file)) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
        }
        // People link a history to /dev/null to turn it off.
        if (Files.isRegularFile(file)) {
            Files.setPosixFilePermissions(file, OWNER_ONLY);
        } else if (!Files.isSameFile(file, Path.of("/dev/null"))) {
            throw new IOException(file + " is not a regular file");
        }
        HistoryFile history = new HistoryFile(file.toRealPath());
        history.append("");
        return history;
    }

    /**
     * Returns up to {@link #KEPT} recent commands, oldest first. Trims the file if it is too long.
     */
    List<String> load() throws IOException {
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        List<String> all = text.lines().toList();
        List<String> newest = all.subList(Math.max(0, all.size() - KEPT), all.size());
        if (all.size() >= 2 * KEPT) {
            byte[] kept = (String.join("\n", newest) + "\n").getBytes(StandardCharsets.UTF_8);
            try {
                AtomicFile.save(file, kept, UncheckedIOException::new);
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        }
        return newest.stream().map(HistoryFile::decoded).toList();
    }

    void add(String line) throws IOException {
        append(line.replace("\\", "\\\\").replace("\n", "\\n") + "\n");
    }

    private void append(String text) throws IOException {
        Files.write(
                file,
                text.getBytes(StandardCharsets.UTF_8),
                StandardOpenOption.WRITE,
                StandardOpenOption.APPEND);
    }

    private static String decoded(String kept) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < kept.length(); i++) {
            char c = kept.charAt(i);
            if (c == '\\' && i + 1 < kept.length()) {
                i++;
                line.append(kept.charAt(i) == 'n' ? '\n' : kept.charAt(i));
            } else {
                line.append(c);
            }
        }
        return line.toString();
    }
}
