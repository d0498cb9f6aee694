package io.raftd.sim.files;

import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * The names in a data directory and in its subdirectories: those that a process sees, those on the
 * disk, and the changes between the two.
 */
final class FileNames {
    private sealed interface Change {
        String name();
    }

    private record Created(String name, FileContent content) implements Change {}

    private record Renamed(String from, String name, FileContent content) implements Change {}

    private record Deleted(String name) implements Change {}

    /** The rest of a move to another directory, after only that directory was fsynced. */
    private record MovedOut(String name) implements Change {}

    private final SortedMap<String, FileContent> visible = new TreeMap<>();
    private final SortedMap<String, FileContent> durable = new TreeMap<>();
    private final List<Change> unsynced = new ArrayList<>();
    private final SortedSet<String> directories = new TreeSet<>();
    private final SortedSet<String> unsyncedDirectories = new TreeSet<>();

    /** Fills an empty instance with copies of all files and changes. */
    void copyTo(FileNames other) {
        Map<FileContent, FileContent> copies = new HashMap<>();
        UnaryOperator<FileContent> copy = file -> copies.computeIfAbsent(file, FileContent::copy);
        visible.forEach((name, file) -> other.visible.put(name, copy.apply(file)));
        durable.forEach((name, file) -> other.durable.put(name, copy.apply(file)));
        for (Change change : unsynced) {
            if (change instanceof Created c) {
                other.unsynced.add(new Created(c.name, copy.apply(c.content)));
            } else if (change instanceof Renamed r) {
                other.unsynced.add(new Renamed(r.from, r.name, copy.apply(r.content)));
            } else {
                other.unsynced.add(change);
            }
        }
        other.directories.addAll(directories);
        other.unsyncedDirectories.addAll(unsyncedDirectories);
    }

    SortedMap<String, FileContent> files() {
        return Collections.unmodifiableSortedMap(visible);
    }

    FileContent get(String file) throws NoSuchFileException {
        FileContent content = visible.get(file);
        if (content == null) {
            throw new NoSuchFileException(file);
        }
        return content;
    }

    List<String> list(String directory) {
        List<String> found = new ArrayList<>();
        for (String name : directories) {
            if (isIn(directory, name)) {
                found.add(name.substring(name.lastIndexOf('/') + 1));
            }
        }
        for (String name : below(directory, visible).keySet()) {
            if (isIn(directory, name) && !name.startsWith(".")) {
                found.add(name.substring(name.lastIndexOf('/') + 1));
            }
        }
        found.sort(null);
        return found;
    }

    void create(String file) throws NoSuchFileException {
        if (!exists(parent(file))) {
            throw new NoSuchFileException(file);
        }
        if (visible.containsKey(file)) {
            get(file).truncate(0);
        } else {
            FileContent content = new FileContent(new byte[0]);
            visible.put(file, content);
            unsynced.add(new Created(file, content));
        }
    }

    void rename(String from, String to) throws NoSuchFileException {
        FileContent content = get(from);
        visible.remove(from);
        visible.put(to, content);
        unsynced.add(new Renamed(from, to, content));
    }

    void delete(String file) {
        visible.remove(file);
        unsynced.add(new Deleted(file));
    }

    void createDirectory(String directory) {
        if (!exists(directory)) {
            directories.add(directory);
            unsyncedDirectories.add(directory);
        }
    }

    boolean exists(String directory) {
        return directory.isEmpty() || directories.contains(directory);
    }

    void putDurably(String file, FileContent content) {
        if (!exists(parent(file))) {
            directories.add(parent(file));
        }
        visible.put(file, content);
        durable.put(file, content);
    }

    void removeDurably(String file) {
        visible.remove(file);
        durable.remove(file);
    }

    void removeFiles() {
        visible.clear();
        durable.clear();
        unsynced.clear();
    }

    void removeAll() {
        removeFiles();
        directories.clear();
        unsyncedDirectories.clear();
    }

    void fsync(String directory) {
        unsyncedDirectories.removeIf(name -> isIn(directory, name));
        below(directory, durable).keySet().removeIf(name -> isIn(directory, name));
        below(directory, visible).forEach((name, content) -> {
            if (isIn(directory, name)) {
                durable.put(name, content);
            }
        });
        List<Change> changes = List.copyOf(unsynced);
        unsynced.clear();
        changes.forEach(change -> keepRest(change, directory));
    }

    /** Keeps the part of a change that an fsync of the directory does not make durable. */
    private void keepRest(Change change, String directory) {
        if (!isIn(directory, change.name())) {
            unsynced.add(
                    change instanceof Renamed r && isIn(directory, r.from)
                            ? new Created(r.name, r.content)
                            : change);
        } else if (change instanceof Renamed r && !isIn(directory, r.from)) {
            unsynced.removeIf(earlier -> earlier.name().equals(r.from));
            unsynced.add(new MovedOut(r.from));
        }
    }

    void losePower(PowerLoss loss) {
        for (Change change : unsynced) {
            if ((change instanceof MovedOut && !loss.mayKeepBothNames()) || loss.keepsName()) {
                replay(change, loss);
            }
        }
        unsynced.clear();
        directories.removeIf(name -> unsyncedDirectories.contains(name) && loss.losesDirectory());
        unsyncedDirectories.clear();
        directories.removeIf(name -> !exists(parent(name)));
        durable.keySet().removeIf(name -> !exists(parent(name)));
        visible.clear();
        visible.putAll(durable);
        visible.values().stream().distinct().forEachOrdered(file -> file.losePower(loss));
    }

    private void replay(Change change, PowerLoss loss) {
        if (change instanceof Created c) {
            durable.put(c.name, c.content);
        } else if (change instanceof Renamed r) {
            FileContent found = durable.remove(r.from);
            if (loss.mayKeepBothNames() || !isIn(parent(r.from), r.name)) {
                durable.put(r.name, r.content);
            } else if (found != null) {
                durable.put(r.name, found);
            }
        } else {
            durable.remove(change.name());
        }
    }

    private static SortedMap<String, FileContent> below(
            String directory, SortedMap<String, FileContent> files) {
        return directory.isEmpty() ? files : files.subMap(directory + "/", directory + "0");
    }

    private static boolean isIn(String directory, String file) {
        return parent(file).equals(directory);
    }

    static String parent(String file) {
        return file.substring(0, Math.max(0, file.lastIndexOf('/')));
    }
}
