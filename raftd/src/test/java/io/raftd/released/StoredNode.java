package io.raftd.released;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * A test fixture: a data directory written by an earlier release, together with the directory's
 * expected contents.
 *
 * @param facts the metadata that the earlier release reported, such as the term and the last index
 * @param keys the stored keys in order, one per line. Each line holds the key and value in Base64,
 *     the revisions of the key's creation and last change, and the key's version.
 */
record StoredNode(String id, Path data, Properties facts, List<String> keys) {
    private static final Path SAMPLES = Path.of("src/test/resources/released");

    /** Returns the names of the zip files, each of which one release wrote at one feature level. */
    static List<String> samples() throws IOException {
        try (Stream<Path> files = Files.list(SAMPLES)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".zip"))
                    .sorted()
                    .toList();
        }
    }

    static void unpack(String sample, Path directory) throws IOException {
        unpack(sample, directory, name -> true);
    }

    static void unpack(String sample, Path directory, Predicate<String> wanted) throws IOException {
        try (ZipInputStream zip =
                new ZipInputStream(Files.newInputStream(SAMPLES.resolve(sample)))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path path = directory.resolve(entry.getName());
                Files.createDirectories(entry.isDirectory() ? path : path.resolveSibling(""));
                if (!entry.isDirectory() && wanted.test(entry.getName())) {
                    Files.write(path, zip.readAllBytes());
                }
            }
        }
    }

    /** Loads one node's fixture from an unpacked directory. */
    static StoredNode in(Path directory, String id) throws IOException {
        Properties facts = new Properties();
        facts.load(new StringReader(Files.readString(directory.resolve(id + ".properties"))));
        List<String> keys = Files.readAllLines(directory.resolve(id + ".keys"));
        return new StoredNode(id, directory.resolve(id), facts, keys);
    }

    int level() {
        return Integer.parseInt(facts.getProperty("level", "1"));
    }

    /** Returns the changes of the key {@code greeting}, as {@code REVISION VALUE}. */
    List<String> history() throws IOException {
        return Files.readAllLines(data.resolveSibling(id + ".history"));
    }

    /** Returns the node's address in the stored configuration. */
    String address() {
        return facts.getProperty("address");
    }
}
