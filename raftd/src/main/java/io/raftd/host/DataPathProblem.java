package io.raftd.host;

import io.raftd.config.DaemonConfig;
import io.raftd.files.FileProblem;
import io.raftd.logging.LogFile;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.text.Advice;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the messages that explain problems with the {@code --data} directory to the operator. */
public final class DataPathProblem {
    private static final int MAX_NAMES_SHOWN = 5;
    private static final Path THIS_PROCESS = Path.of("/proc/self");

    private DataPathProblem() {}

    /** Explains why the directory cannot be created, opened or written. */
    public static Advice unusable(Path data, IOException e) {
        if (e instanceof AccessDeniedException denied) {
            return denied(data.toAbsolutePath(), Path.of(denied.getFile()).toAbsolutePath());
        }
        return Advice.of(
                "--data " + data + " cannot be used: " + FileProblem.reason(data, e),
                "set --data to a directory that raftd can write to");
    }

    private static Advice denied(Path data, Path file) {
        Path place = file;
        while (!java.nio.file.Files.exists(place) && place.getParent() != null) {
            place = place.getParent();
        }
        Account user = Account.owning(THIS_PROCESS);
        Account owner = Account.owning(place);
        String permission = "no permission to write in " + place + ": ";
        if (owner.equals(user)) {
            return Advice.of(
                    permission + "its permissions deny access even to its owner, " + user,
                    "chmod -R u+rwX " + place);
        }
        String why = permission + "it belongs to " + owner + ", but raftd runs as " + user;
        return place.startsWith(data)
                ? Advice.of(why, "chown -R " + user.name() + " " + data)
                : Advice.of(why, "install -d -m 700 -o " + user.name() + " " + data);
    }

    /**
     * Returns the warning that other users can read a file and that raftd cannot change the file's
     * permissions.
     */
    public static String readable(Path data, Path file) {
        Account user = Account.owning(THIS_PROCESS);
        Account owner = Account.owning(file);
        String problem =
                "other users can read " + file + ", and raftd cannot restrict access to it: ";
        return owner.equals(user)
                ? Advice.join(
                        problem + "the file system does not support file permissions",
                        "mount the file system so that only " + user + " can read it")
                : Advice.join(
                        problem + "it belongs to " + owner + ", but raftd runs as " + user,
                        "chown -R " + user.name() + " " + data);
    }

    /**
     * A user account of the operating system. In a container, a user often has no name, and the uid
     * then serves as the name.
     */
    private record Account(String name, String description) {
        static Account owning(Path place) {
            try {
                String name = java.nio.file.Files.getOwner(place).getName();
                String uid = java.nio.file.Files.getAttribute(place, "unix:uid").toString();
                return new Account(
                        name, name.equals(uid) ? "uid " + uid : name + " (uid " + uid + ")");
            } catch (IOException e) {
                return new Account("USER", "an unknown user (" + FileProblem.reason(e) + ")");
            }
        }

        @Override
        public String toString() {
            return description;
        }
    }

    /**
     * Returns the problem if {@code --data} holds unrelated files instead of a node's data.
     * Otherwise returns null. The pid file, the ready file and the log files do not count as
     * unrelated.
     */
    public static @Nullable Advice foreign(DaemonConfig config) throws IOException {
        Path data = config.data().toAbsolutePath();
        Path log = config.logging().file();
        Set<String> own = Stream.of(
                        config.markers().pidFile(),
                        config.markers().readyFile(),
                        log,
                        log == null ? null : Path.of(log + LogFile.OLD))
                .filter(Objects::nonNull)
                .map(Path::toAbsolutePath)
                .filter(file -> data.equals(file.getParent()))
                .map(file -> file.getFileName().toString())
                .collect(Collectors.toSet());
        List<String> foreign = DirectoryLayout.foreign(data).stream()
                .filter(name -> !own.contains(name))
                .toList();
        if (foreign.isEmpty()) {
            return null;
        }
        String names = foreign.stream().limit(MAX_NAMES_SHOWN).collect(Collectors.joining(", "));
        int more = foreign.size() - MAX_NAMES_SHOWN;
        return Advice.of(
                config.data() + " is not a raftd data directory and contains other files: " + names
                        + (more > 0 ? " and " + more + " more" : ""),
                "move them away, or set --data to an empty directory");
    }
}
