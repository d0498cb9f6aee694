package io.raftctl.log;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.offline.StoppedNode.Contents;
import io.raftd.protocol.ErrorCode;

/** Tells the user about the defects that were found in a data directory. */
final class DefectReport {
    private DefectReport() {}

    /**
     * Prints a warning for anything that a crash left behind. The node removes such leftovers at
     * its next start. Throws a {@link Failure} if anything is damaged.
     */
    static void check(Globals globals, Contents contents) {
        for (String leftover : contents.crashLeftovers()) {
            globals.say(leftover + "; the next start of the node removes it");
        }
        if (!contents.damage().isEmpty()) {
            throw new Failure(ErrorCode.CORRUPT, String.join("\n  ", contents.damage()));
        }
    }
}
