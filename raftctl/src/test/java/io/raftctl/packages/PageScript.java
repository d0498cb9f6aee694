package io.raftctl.packages;

import io.raftctl.house.Sources;

import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Extracts shell commands from a documentation page, so that a test can run them. These commands
 * need root or several machines.
 */
final class PageScript {
    private static final Pattern BLOCK = Pattern.compile("(?s)```sh\n(.*?)```");

    private PageScript() {}

    /** Returns all {@code sh} blocks of one section, without its subsections, as a script. */
    static String of(String page, String heading) throws IOException {
        String text = Files.readString(Sources.ROOT.resolve("raftctl/docs").resolve(page));
        String section = Stream.of(text.split("\n###? ", -1))
                .filter(part -> part.startsWith(heading + "\n"))
                .findFirst()
                .orElseThrow();
        return BLOCK.matcher(section)
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
    }
}
