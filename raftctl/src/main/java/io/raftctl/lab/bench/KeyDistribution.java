package io.raftctl.lab.bench;

/** Determines how often a benchmark chooses each key. */
enum KeyDistribution {
    /** All keys are equally likely. */
    UNIFORM,
    /** Key i is chosen in proportion to (i + 1)^-0.99, so a few keys get most requests. */
    ZIPF,
    /** Keys are chosen in order, starting over after the last key. */
    SEQUENTIAL
}
