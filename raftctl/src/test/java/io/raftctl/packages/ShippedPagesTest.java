package io.raftctl.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftctl.e2e.Launchers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the pages in a package link only to files that the package has too. */
class ShippedPagesTest {
    private static final Pattern RELATIVE_LINK = Pattern.compile("]\\((?!https?:)([^)#\\s]+)");
    private static final List<Path> SHIPPED = Stream.of(
                    "README.md",
                    "CHANGELOG.md",
                    "CONTRIBUTING.md",
                    "LICENSE",
                    "raftctl/docs",
                    "raftctl/licenses",
                    "raftd/docs")
            .map(Launchers.ROOT::resolve)
            .toList();

    @Test
    void linksLeadToShippedFiles() throws IOException {
        for (Path place : SHIPPED) {
            try (Stream<Path> files = Files.walk(place)) {
                for (Path page : files.filter(f -> f.toString().endsWith(".md")).toList()) {
                    assertThat(RELATIVE_LINK.matcher(Files.readString(page)).results())
                            .map(link -> page.resolveSibling(link.group(1)).normalize())
                            .as("the links in %s", page)
                            .allMatch(target -> Files.exists(target)
                                    && SHIPPED.stream().anyMatch(target::startsWith));
                }
            }
        }
    }
}
