package io.raftd;

import io.raftd.files.FileProblem;
import io.raftd.storage.directory.DirectoryLayout;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Why a node cannot use the directory that --data names, in words for its operator. */
final class DataPathProblem {
    private static final int NAMED = 5;

    private DataPathProblem() {}

    /** The directory cannot be created, opened or written. */
    static String unusable(Path data, IOException e) {
        if (e instanceof AccessDeniedException denied) {
            return denied(data.toAbsolutePath(), Path.of(denied.getFile()).toAbsolutePath());
        }
        return "--data " + data + " cannot be used: " + FileProblem.reason(data, e);
    }

    private static String denied(Path data, Path file) {
        Path place = file;
        while (!java.nio.file.Files.exists(place) && place.getParent() != null) {
            place = place.getParent();
        }
        String user = System.getProperty("user.name");
        String owner = owner(place);
        String permission = "no permission to write in " + place + ": ";
        if (owner.equals(user)) {
            return permission + "its owner " + user + " has none; chmod -R u+rwX " + place;
        }
        String why = permission + "it belongs to " + owner + ", raftd runs as " + user + "; ";
        return place.startsWith(data)
                ? why + "chown -R " + user + " " + data
                : why + "create " + data + " and chown it to " + user;
    }

    /** A file in the directory that others can read, and whose permissions raftd cannot change. */
    static String readable(Path data, Path file) {
        String user = System.getProperty("user.name");
        String owner = owner(file);
        String problem = "other users can read " + file + ", and raftd cannot change that: ";
        return owner.equals(user)
                ? problem + "its file system keeps no permissions; mount it for " + user + " only"
                : problem + "it belongs to " + owner + ", raftd runs as " + user + "; chown -R "
                        + user + " " + data;
    }

    private static String owner(Path place) {
        try {
            return java.nio.file.Files.getOwner(place).getName();
        } catch (IOException e) {
            return "an unknown user (" + FileProblem.reason(e) + ")";
        }
    }

    /**
     * The refusal of a directory that is not a node's, and holds files of somebody else; null when
     * there is no reason for one. The files that the node itself is told to write there are its
     * own.
     */
    static @Nullable String foreign(DaemonConfig config) throws IOException {
        Path data = config.data().toAbsolutePath();
        Set<String> own = Stream.of(config.markers().pidFile(), config.markers().readyFile())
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
        String names = foreign.stream().limit(NAMED).collect(Collectors.joining(", "));
        int more = foreign.size() - NAMED;
        return "--data " + config.data() + " is not a node's directory and holds other files: "
                + names + (more > 0 ? " and " + more + " more" : "")
                + "; move them away, or name an empty directory";
    }
}
