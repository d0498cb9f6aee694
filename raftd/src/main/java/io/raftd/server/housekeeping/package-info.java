/**
 * Maintains information for a node's operators: the time of the last backup, a file that lists the
 * cluster's addresses for raftctl, and diagnostics about the process. Consensus does not depend on
 * this package.
 */
@NullMarked
package io.raftd.server.housekeeping;

import org.jspecify.annotations.NullMarked;
