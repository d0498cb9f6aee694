package io.raftd.sim.files;

import java.io.Serial;

/** Thrown to simulate the death of the process during a file operation. */
public final class Crash extends Error {
    @Serial
    private static final long serialVersionUID = 1L;
}
