package io.raftd.sim.files;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Counts simulated crashes at each crash point, which is one kind of operation on one kind of file.
 * The counts show whether the injected crashes cover every point. A crash happens just before an
 * operation, or in the middle of a write.
 */
public final class CrashPoints {
    /** The kinds of files in a data directory. */
    public enum Kind {
        IDENTITY,
        HARD_STATE,
        SEGMENT,
        SNAPSHOT,
        /** A snapshot that is being received. */
        STAGED,
        TEMPORARY,
        ARCHIVED,
        SET_ASIDE,
        HIDDEN,
        HISTORY,
        COMMIT_HINT,
        DIRECTORY;

        static Kind of(String file) {
            if (file.startsWith("archive/")) {
                return ARCHIVED;
            }
            if (file.startsWith("damaged/")) {
                return SET_ASIDE;
            }
            if (file.startsWith(".")) {
                return HIDDEN;
            }
            if (file.endsWith(".tmp")) {
                return TEMPORARY;
            }
            if (file.startsWith("history/")) {
                return HISTORY;
            }
            if (file.endsWith(".log")) {
                return SEGMENT;
            }
            if (file.endsWith(".snap")) {
                return SNAPSHOT;
            }
            if (file.endsWith(".part")) {
                return STAGED;
            }
            return switch (file) {
                case "identity" -> IDENTITY;
                case "hardstate" -> HARD_STATE;
                case "commit" -> COMMIT_HINT;
                default -> DIRECTORY;
            };
        }
    }

    /** One kind of operation on one kind of file. */
    public record Point(Operation operation, Kind kind) {}

    /** The number of crashes at each point that has been reached. */
    private final Map<Operation, Map<Kind, Long>> deaths = new EnumMap<>(Operation.class);

    private Set<String> aims = Set.of();

    /** Crashes the first process that reaches each named point. Replaces earlier aims. */
    public void aimAt(Set<String> points) {
        aims = new HashSet<>(points);
    }

    /** Returns true once for each point of {@link #aimAt}. */
    boolean takeAim(Operation operation, String file) {
        return !aims.isEmpty() && aims.remove(name(operation, Kind.of(file)));
    }

    private static String name(Operation operation, Kind kind) {
        return operation + " " + kind;
    }

    void count(Operation operation, String file, boolean death) {
        deaths.computeIfAbsent(operation, o -> new EnumMap<>(Kind.class))
                .merge(Kind.of(file), death ? 1L : 0L, Long::sum);
    }

    /** Returns the points that any process has reached. */
    public List<Point> reached() {
        List<Point> points = new ArrayList<>();
        deaths.forEach((operation, kinds) ->
                kinds.keySet().forEach(kind -> points.add(new Point(operation, kind))));
        return points;
    }

    /** Maps the name of each reached point to the number of crashes there. */
    public Map<String, Long> deaths() {
        Map<String, Long> byName = new TreeMap<>();
        deaths.forEach((operation, kinds) ->
                kinds.forEach((kind, times) -> byName.put(name(operation, kind), times)));
        return byName;
    }
}
