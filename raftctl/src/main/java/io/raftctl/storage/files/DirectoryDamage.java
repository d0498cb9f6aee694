package io.raftctl.storage.files;

import io.raftctl.storage.DamageException;
import io.raftd.storage.file.Defect;
import io.raftd.storage.file.DirectoryLayout;
import io.raftd.text.Step;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns the defects of a data directory into an error that names the damage and its remedy. */
final class DirectoryDamage {
    private DirectoryDamage() {}

    /** Builds the error. There must be at least one defect. */
    static DamageException of(Path directory, @Nullable String node, List<Defect> defects) {

        Defect.InRecord record = defects.getFirst().inRecord();
        String message = "the data directory " + directory + " is damaged";
        if (node != null && record != null) {
            message = "the log of " + node + " is damaged at index " + record.index();
        }
        return new DamageException(message, describe(defects), remedy(directory, defects));
    }

    /** Builds the error for a damaged snapshot that the node can do without. */
    static DamageException mendedByStart(Path directory, List<Defect> defects) {
        return new DamageException(
                "the data directory " + directory + " has a damaged snapshot",
                describe(defects.stream()
                        .filter(defect -> defect.file().startsWith(DirectoryLayout.SNAPSHOTS))
                        .toList()),
                "start the node: it will recover from older files without losing data");
    }

    /** Recommends {@code raftctl log rebuild}, unless a defect needs a different remedy. */
    private static List<Step> remedy(Path directory, List<Defect> defects) {
        for (Defect defect : defects) {
            if (!defect.callsForRebuild()) {
                return StoppedDirectory.steps(directory, defect.failure().advice());
            }
        }
        return List.of(Step.run("log", "rebuild", "--data-dir", directory));
    }

    static List<String> describe(List<Defect> defects) {
        return defects.stream().map(DirectoryDamage::describe).toList();
    }

    /** Returns the place and the cause of a defect in one short line. */
    static String describe(Defect defect) {
        Defect.InRecord record = defect.inRecord();
        String cause = record == null ? defect.reason() : record.cause();
        return defect.file() + ", offset " + defect.offset() + ": " + cause;
    }
}
