package io.raftctl.docs;

import io.raftctl.house.Sources;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The README or one documentation page. */
record MarkdownPage(Path file, List<String> lines) {
    private static final Pattern LINK = Pattern.compile("]\\((?!https?:)([^)]+)\\)");

    /** Reads a page. A relative path starts at the top of the checkout. */
    static MarkdownPage read(Path path) throws IOException {
        Path file = Sources.ROOT.resolve(path);
        return new MarkdownPage(file, Files.readAllLines(file));
    }

    /** Returns the README, the release notes and every page in the documentation directories. */
    static List<MarkdownPage> all() throws IOException {
        List<MarkdownPage> pages = new ArrayList<>();
        for (String top : List.of("README.md", "CHANGELOG.md", "raftctl/docs", "raftd/docs")) {
            try (Stream<Path> tree = Files.walk(Sources.ROOT.resolve(top))) {
                for (Path file : tree.sorted().toList()) {
                    if (file.toString().endsWith(".md")) {
                        pages.add(read(file));
                    }
                }
            }
        }
        return pages;
    }

    /** Returns the targets of the links that stay inside the checkout. */
    List<String> links() {
        return LINK.matcher(prose()).results().map(link -> link.group(1)).toList();
    }

    /** Returns the headings in the form that follows the {@code #} of a link. */
    List<String> anchors() {
        return prose().lines()
                .filter(line -> line.startsWith("#"))
                .map(line -> line.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", ""))
                .map(heading -> heading.strip().replace(' ', '-'))
                .toList();
    }

    /** Returns the cells of the first table after a heading, without the table's header. */
    List<List<String>> table(String heading) {
        return lines.stream()
                .dropWhile(line -> !line.equals(heading))
                .dropWhile(line -> !line.startsWith("|"))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .map(MarkdownPage::cells)
                .toList();
    }

    private static List<String> cells(String row) {
        String plain = row.replaceAll("\\[(.*?)]\\(.*?\\)", "$1").replace("`", "");
        return Stream.of(plain.substring(1).split("\\|")).map(String::strip).toList();
    }

    private String prose() {
        return String.join("\n", lines).replaceAll("(?ms)^ *```.*?^ *```", "");
    }

    @Override
    public String toString() {
        return Sources.ROOT.relativize(file).toString();
    }
}
