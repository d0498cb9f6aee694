package io.raftctl.offline;

import io.raftd.storage.file.Defect;
import io.raftd.text.Advice;
import io.raftd.text.ShellWord;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Turns the defects of a data directory into an error that names the damage and its remedy. */
final class DirectoryDamage {
    private static final String REBUILD = "raftctl log rebuild --data-dir ";

    /**
     * Matches the description of a defect in a log record. Group 1 is the record's index, and group
     * 2 is the first clause of the explanation.
     */
    private static final Pattern IN_RECORD = Pattern.compile("index (\\d+): ([^:;]*).*");

    private DirectoryDamage() {}

    /** Builds the error. There must be at least one defect. */
    static DamageException of(Path directory, @Nullable String node, List<Defect> defects) {

        Matcher record = IN_RECORD.matcher(defects.get(0).reason());
        String message = "the data directory " + directory + " is damaged";
        if (node != null && record.matches()) {
            message = "the log of " + node + " is damaged at index " + record.group(1);
        }
        return new DamageException(message, describe(defects), remedy(directory, defects));
    }

    /** Recommends {@code raftctl log rebuild}, unless a defect needs a different remedy. */
    private static String[] remedy(Path directory, List<Defect> defects) {
        for (Defect defect : defects) {
            String advice = String.valueOf(defect.failure().getMessage());
            if (!advice.contains(REBUILD)) {
                return StoppedDirectory.steps(directory, Advice.split(advice));
            }
        }
        return new String[] {REBUILD + ShellWord.of(directory)};
    }

    static List<String> describe(List<Defect> defects) {
        return defects.stream().map(DirectoryDamage::describe).toList();
    }

    /** Returns the place and the cause of a defect in one short line. */
    static String describe(Defect defect) {
        Matcher record = IN_RECORD.matcher(defect.reason());
        String cause = record.matches()
                ? record.group(2).replace("record checksum", "checksum")
                : defect.reason();
        return defect.file() + ", offset " + defect.offset() + ": " + cause;
    }
}
