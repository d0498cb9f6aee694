package io.raftctl.log;

import io.raftctl.cli.Globals;
import io.raftctl.storage.files.StoppedNode.Contents;

/** Reports the defects that were found in a node's data directory. */
final class DefectReport {
    private DefectReport() {}

    /**
     * Prints a warning for anything that a crash left behind. The node removes such leftovers at
     * its next start. Fails if anything is damaged.
     */
    static void check(Globals globals, Contents contents) {
        for (String leftover : contents.crashLeftovers()) {
            globals.say(leftover);
            globals.say("  This is a harmless leftover from a crash. raftd removes it at startup.");
        }
        if (contents.damage() != null) {
            throw contents.damage();
        }
    }
}
