package io.raftd.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.attribute.PosixFilePermission.GROUP_WRITE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_WRITE;

import io.raftd.config.ExitException;
import io.raftd.files.AtomicFile;
import io.raftd.files.FileProblem;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.text.ShellWord;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.channels.Channels;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Keeps a {@link LastStart} in a node's data directory. Java options can run code, so the file is
 * trusted only if nobody but the caller could have written it. It also names its directory, because
 * a copy with the same settings would take the place of the original.
 */
public record LastStartFile(Path data) {
    private static final String PATH = "path";
    private static final String BIRTH = "path.birth";
    private static final String ORIGIN = "origin";
    private static final String TLS = "tls";

    /** This key is written last, so a file that has it is complete. */
    private static final String WORKING_DIRECTORY = "working-directory";

    private static final int MAX_BYTES = 1 << 20;

    Path path() {
        return data.resolve(DirectoryLayout.LAST_START);
    }

    /**
     * Stores the settings durably. A failure only warns, because a node must be able to start on a
     * full disk. The older settings are deleted then, as they may protect the node less.
     */
    public void write(LastStart start) {
        try {
            Properties stored = new Properties();
            stored.putAll(start.options());
            stored.putAll(start.variables());
            stored.put(ORIGIN, start.origin());
            stored.put(TLS, String.valueOf(start.tls()));
            stored.put(WORKING_DIRECTORY, start.workingDirectory().toString());
            stored.put(PATH, data.toRealPath().toString());
            stored.put(BIRTH, births().getFirst());
            if (!holds(stored)) {
                StringWriter text = new StringWriter();
                stored.store(
                        text,
                        " The settings of this node's last start. Change them with raftd restart.");
                if (Files.isSymbolicLink(path())) {
                    Files.delete(path());
                }
                AtomicFile.replace(path(), text.toString(), "rw-------", true);
                AtomicFile.fsyncDirectory(data);
            }
        } catch (IOException e) {
            delete();
            LoggerFactory.getLogger(LastStartFile.class)
                    .warn(
                            "cannot write {}, so you must pass all options again at the next"
                                    + " start: {}",
                            path(),
                            FileProblem.reason(e));
        }
    }

    /** Deletes settings that are out of date. Throws ExitException if they stay. */
    void delete() {
        try {
            Files.deleteIfExists(path());
        } catch (IOException e) {
            throw ExitException.usage(DataPathProblem.unusable(data, e));
        }
    }

    private boolean holds(Properties settings) {
        try {
            return settings.equals(parse(readOwn(DirectoryLayout.LAST_START)));
        } catch (IOException | ExitException unusable) {
            return false;
        }
    }

    /** Returns null if there is no file. Throws ExitException if it cannot be trusted. */
    @Nullable
    LastStart read() throws IOException {
        String text = readOwn(DirectoryLayout.LAST_START);
        if (text.isEmpty()) {
            return null;
        }
        Properties stored = parse(text);
        String workingDirectory = stored.getProperty(WORKING_DIRECTORY);
        if (workingDirectory == null || !text.endsWith("\n")) {
            throw ShortStart.refusal(path() + " is damaged", data);
        }
        if (!data.toRealPath().toString().equals(stored.get(PATH))
                || !births().contains(stored.getProperty(BIRTH, ""))) {
            throw ShortStart.copied(data);
        }
        Map<String, String> options = new TreeMap<>();
        Map<String, String> variables = new TreeMap<>();
        for (String key : stored.stringPropertyNames()) {
            if (key.startsWith("--")) {
                options.put(key, stored.getProperty(key));
            } else if (key.matches("RAFTD_\\w+") || JavaOptions.GENERAL.contains(key)) {
                variables.put(key, stored.getProperty(key));
            }
        }
        return new LastStart(
                options,
                variables,
                Path.of(workingDirectory),
                stored.getProperty(ORIGIN, ""),
                !"false".equals(stored.get(TLS)));
    }

    private Properties parse(String text) throws IOException {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IllegalArgumentException badEscape) {
            throw ShortStart.refusal(path() + " is damaged", data);
        }
        return properties;
    }

    /**
     * Returns what tells the directory from a copy at the same path, with the better mark first.
     * Inode numbers are reused, but without birth times Java reports the time of the last change.
     */
    private List<String> births() throws IOException {
        BasicFileAttributes times = Files.readAttributes(data, BasicFileAttributes.class);
        String inode = "inode " + Files.getAttribute(data, "unix:ino");
        String birth = times.creationTime().toString();
        return times.creationTime().equals(times.lastModifiedTime())
                ? List.of(inode, birth)
                : List.of(birth, inode);
    }

    /**
     * Returns the text of a file in the directory, which is empty if there is none. Throws
     * ExitException if somebody else could have written it.
     */
    String readOwn(String name) throws IOException {
        // All steps use the open directory, so that nobody can swap it for another between them.
        try (DirectoryStream<Path> listing = Files.newDirectoryStream(data)) {
            if (!(listing instanceof SecureDirectoryStream<Path> directory)) {
                throw ShortStart.refusal(
                        "raftd cannot safely check who owns " + data + " on this system", data);
            }
            Class<PosixFileAttributeView> view = PosixFileAttributeView.class;
            Path file = Path.of(name);
            requireOwn(data, directory.getFileAttributeView(view).readAttributes());
            requireOwn(
                    data.resolve(name),
                    directory.getFileAttributeView(file, view, NOFOLLOW_LINKS).readAttributes());
            try (InputStream in = Channels.newInputStream(
                    directory.newByteChannel(file, Set.of(READ, NOFOLLOW_LINKS)))) {
                return new String(in.readNBytes(MAX_BYTES), UTF_8);
            }
        } catch (NoSuchFileException absent) {
            return "";
        } catch (AccessDeniedException denied) {
            requireOwn(data, Files.readAttributes(data, PosixFileAttributes.class));
            throw denied;
        }
    }

    private void requireOwn(Path file, PosixFileAttributes found) throws IOException {
        String owner = found.owner().getName();
        if (!found.owner().equals(Files.getOwner(Path.of("/proc/self")))) {
            String problem =
                    file + " belongs to " + owner + ", so the stored settings are not trusted";
            throw file.equals(data)
                    ? ExitException.usage(
                            problem,
                            "run this command as the directory's owner: runuser -u "
                                    + ShellWord.of(owner) + " -- raftd ...")
                    : ShortStart.refusal(problem, data);
        }
        if (!Collections.disjoint(found.permissions(), Set.of(GROUP_WRITE, OTHERS_WRITE))) {
            throw ShortStart.refusal(
                    "other users can write to " + file + ", so the stored settings are not trusted",
                    data);
        }
    }
}
