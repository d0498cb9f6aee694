package io.raftd.released;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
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
    /** Unpacks the fixtures of one release, which is identified by its Git commit. */
    static void unpack(String commit, Path directory) throws IOException {
        InputStream file = Objects.requireNonNull(
                StoredNode.class.getResourceAsStream("/released/" + commit + ".zip"), commit);
        try (ZipInputStream zip = new ZipInputStream(file)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path path = directory.resolve(entry.getName());
                Files.createDirectories(entry.isDirectory() ? path : path.resolveSibling(""));
                if (!entry.isDirectory()) {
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

    /** Returns the node's address in the stored configuration. */
    String address() {
        return facts.getProperty("address");
    }
}
