package io.raftctl;

import io.raftctl.shell.Front;
import io.raftctl.shell.LineFront;
import io.raftctl.shell.ShellSession;

/** Loads what reads the lines of a shell when there is one: nothing of it for other verbs. */
final class LazyFront implements Front {
    @Override
    public int read(ShellSession session, Manner manner) {
        return new LineFront().read(session, manner);
    }
}
