package io.raftctl.playground;

import io.raftd.files.FileProblem;
import io.raftd.protocol.ErrorCode;

import java.io.IOException;
import java.io.Reader;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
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
                throw new IllegalArgumentException("not of format " + FORMAT);
            }
            return new PortLayout(Stream.of(properties.getProperty("ports", "").split(","))
                    .map(Integer::parseInt)
                    .toList());
        } catch (IOException | IllegalArgumentException e) {
            String reason = e instanceof IOException io ? FileProblem.reason(io) : e.getMessage();
            throw new PlaygroundException(
                    ErrorCode.CORRUPT, file + " is not the mark of a playground: " + reason);
        }
    }

    void write(Path dir) throws IOException {
        String text = "# Marks a playground of raftctl: `raftctl playground destroy` deletes it.\n"
                + "format=" + FORMAT + "\nports="
                + ports.stream().map(String::valueOf).collect(Collectors.joining(",")) + "\n";
        Path temporary = dir.resolve(FILE + ".tmp");
        Files.writeString(temporary, text);
        try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
        Files.move(temporary, dir.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public String toString() {
        return ports.size()
                + (ports.size() == 1 ? " node on port " : " nodes on ports ")
                + ports.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
