package io.raftctl.lab.playground;

import io.raftd.files.AtomicFile;
import io.raftd.files.FileProblem;
import io.raftd.protocol.ErrorCode;
import io.raftd.text.Phrases;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The ports of a playground, which is a cluster on this machine. The first port belongs to node n1,
 * the second to n2, and so on. The ports are stored in a properties file, which also marks its
 * directory as a playground.
 */
record PortLayout(List<Integer> ports) {
    static final String FILE = "playground.properties";

    private static final String FORMAT = "1";

    PortLayout {
        ports = List.copyOf(ports);
    }

    static boolean isIn(Path dir) {
        return Files.isRegularFile(dir.resolve(FILE));
    }

    static PortLayout read(Path dir) {
        Path file = dir.resolve(FILE);
        Properties properties = new Properties();
        try (Reader in = Files.newBufferedReader(file)) {
            properties.load(in);
            if (!FORMAT.equals(properties.getProperty("format"))) {
                throw new IllegalArgumentException("unknown format");
            }
            return new PortLayout(Stream.of(properties.getProperty("ports", "").split(","))
                    .map(Integer::parseInt)
                    .toList());
        } catch (IOException | IllegalArgumentException e) {
            String reason = e instanceof IOException io
                    ? FileProblem.reason(io)
                    : "expected the lines format=" + FORMAT + " and ports=PORT,PORT,...";
            throw new PlaygroundException(
                    ErrorCode.CORRUPT,
                    "cannot read " + file,
                    List.of(reason),
                    "repair the file, or change --dir");
        }
    }

    void write(Path dir) throws IOException {
        String text = "# This directory is a playground. `raftctl playground destroy` deletes it.\n"
                + "format=" + FORMAT + "\nports="
                + ports.stream().map(String::valueOf).collect(Collectors.joining(",")) + "\n";
        AtomicFile.replace(dir.resolve(FILE), text, null, true);
    }

    /** Returns the ports as "7001 to 7003", or as a list if they are not a range. */
    @Override
    public String toString() {
        int first = ports.getFirst();
        int last = first + ports.size() - 1;
        boolean range = ports.size() > 2
                && ports.equals(IntStream.rangeClosed(first, last).boxed().toList());
        return range ? first + " to " + last : Phrases.and(ports);
    }
}
