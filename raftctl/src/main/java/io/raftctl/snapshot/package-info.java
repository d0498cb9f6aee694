/** Snapshots of the state: on nodes, and as files that are kept elsewhere. */
@NullMarked
package io.raftctl.snapshot;

import org.jspecify.annotations.NullMarked;
