package io.raftd.sim.campaign;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes the results of the release gate to {@code target/gate/summary.md}. The release gate is the
 * set of long tests that every release must pass.
 */
public final class GateReport {
    private static final Path DIRECTORY = Path.of("target", "gate");

    private GateReport() {}

    /**
     * Prints a section and adds it to the summary, replacing any section of the same name. Sections
     * are sorted by name.
     */
    public static void section(String name, String text) {
        System.out.println(text);
        try {
            Path sections = Files.createDirectories(DIRECTORY.resolve("sections"));
            Files.writeString(sections.resolve(name + ".md"), text.strip() + "\n");
            List<String> all = new ArrayList<>();
            try (Stream<Path> files = Files.list(sections)) {
                for (Path file : files.sorted().toList()) {
                    all.add(Files.readString(file));
                }
            }
            Files.writeString(DIRECTORY.resolve("summary.md"), String.join("\n", all));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
