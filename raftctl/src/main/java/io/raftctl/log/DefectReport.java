package io.raftctl.log;

import io.raftctl.cli.Failure;
import io.raftctl.cli.Globals;
import io.raftctl.offline.StoppedNode.Contents;
import io.raftd.protocol.ErrorCode;

/** Reports the defects found in a data directory to the user. */
final class DefectReport {
    private DefectReport() {}

    /** Warns of crash leftovers, which the next start removes. Fails if anything is damaged. */
    static void check(Globals globals, Contents contents) {
        for (String leftover : contents.crashLeftovers()) {
            globals.say(leftover + "; the next start of the node removes it");
        }
        if (!contents.damage().isEmpty()) {
            throw new Failure(ErrorCode.CORRUPT, String.join("\n  ", contents.damage()));
        }
    }
}
