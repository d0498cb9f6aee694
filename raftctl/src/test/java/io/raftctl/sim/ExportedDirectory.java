package io.raftctl.sim;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A real copy of a simulated data directory, for the verbs that work on a stopped node. */
final class ExportedDirectory implements Closeable {
    private final Path root;
    private final Set<String> names;

    ExportedDirectory(Map<String, byte[]> files) throws IOException {
        root = Files.createTempDirectory("simulated");
        names = files.keySet();
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Path path = root.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.write(path, file.getValue());
        }
    }

    String path() {
        return root.toString();
    }

    /** Returns what has become of the exported files. */
    SortedMap<String, byte[]> remaining() throws IOException {
        SortedMap<String, byte[]> files = new TreeMap<>();
        for (String name : names) {
            if (Files.exists(root.resolve(name))) {
                files.put(name, Files.readAllBytes(root.resolve(name)));
            }
        }
        return files;
    }

    /** Returns all files below a directory, by their relative paths. */
    static SortedMap<String, byte[]> read(Path directory) throws IOException {
        SortedMap<String, byte[]> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.filter(Files::isRegularFile).toList()) {
                files.put(directory.relativize(path).toString(), Files.readAllBytes(path));
            }
        }
        return files;
    }

    @Override
    public void close() throws IOException {
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
