package io.raftd.mutants;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One change of a {@link Diff}. It is found by the lines that it removes, whatever their
 * indentation. The lines around them only choose between several matches.
 *
 * @param before the context before the first changed line
 * @param removed the old lines from the first to the last changed one
 * @param added the lines that take their place
 */
record Hunk(
        String header,
        List<String> before,
        List<String> removed,
        List<String> added,
        List<String> after) {
    /** A match, with the number of lines of context that match too. */
    private record Place(String file, int line, int context) {}

    /** Parses the lines that follow a header. */
    static Hunk parse(String header, List<String> lines) {
        int[] changed = IntStream.range(0, lines.size())
                .filter(i -> !lines.get(i).startsWith(" "))
                .toArray();
        if (changed.length == 0 || !lines.stream().allMatch(line -> line.matches("[-+ ].*"))) {
            throw new IllegalArgumentException(header + ": not the lines of a hunk: " + lines);
        }
        int end = changed[changed.length - 1] + 1;
        List<String> core = lines.subList(changed[0], end);
        return new Hunk(
                header,
                without('+', lines.subList(0, changed[0])),
                without('+', core),
                without('-', core),
                without('+', lines.subList(end, lines.size())));
    }

    private static List<String> without(char sign, List<String> lines) {
        return lines.stream()
                .filter(line -> line.charAt(0) != sign)
                .map(line -> line.substring(1))
                .toList();
    }

    /**
     * Changes the lines of one of the sources, and returns its name. Of equally good matches, one
     * in the {@code named} file wins, and then one with the same indentation.
     *
     * @throws IllegalArgumentException unless one match is the best
     */
    String applyTo(Map<String, List<String>> sources, String named) {
        List<Place> places = new ArrayList<>();
        sources.forEach((file, lines) -> IntStream.rangeClosed(0, lines.size())
                .filter(at -> matching(removed, lines, at) == removed.size())
                .mapToObj(at -> new Place(
                        file,
                        at,
                        matching(before, lines, at - before.size())
                                + matching(after, lines, at + removed.size())))
                // A hunk that only adds lines has nothing but its context.
                .filter(place ->
                        !removed.isEmpty() || place.context == before.size() + after.size())
                .forEach(places::add));
        int best = places.stream().mapToInt(Place::context).max().orElse(0);
        places.removeIf(place -> place.context < best);
        prefer(places, place -> place.file.equals(named));
        prefer(places, place -> isVerbatim(requireNonNull(sources.get(place.file)), place.line));
        if (places.size() != 1) {
            throw new IllegalArgumentException(named + " " + header + ": its lines are "
                    + (places.isEmpty()
                            ? "not in that package"
                            : "there more than once: " + places));
        }
        Place place = places.get(0);
        List<String> lines = requireNonNull(sources.get(place.file))
                .subList(place.line, place.line + removed.size());
        lines.clear();
        lines.addAll(added);
        return place.file;
    }

    private static void prefer(List<Place> places, Predicate<Place> better) {
        if (places.stream().anyMatch(better)) {
            places.removeIf(better.negate());
        }
    }

    private boolean isVerbatim(List<String> lines, int at) {
        List<String> all =
                Stream.of(before, removed, after).flatMap(List::stream).toList();
        return at >= before.size()
                && lines.stream()
                        .skip(at - before.size())
                        .limit(all.size())
                        .toList()
                        .equals(all);
    }

    /** Counts the wanted lines that stand where they should, from a position on. */
    private static int matching(List<String> wanted, List<String> lines, int at) {
        int count = 0;
        for (int i = Math.max(0, -at); i < wanted.size() && at + i < lines.size(); i++) {
            count += lines.get(at + i).strip().equals(wanted.get(i).strip()) ? 1 : 0;
        }
        return count;
    }
}
