/** The verbs for trying things out: a local cluster, rehearsals of faults, and benchmarks. */
@NullMarked
package io.raftctl.lab;

import org.jspecify.annotations.NullMarked;
