/**
 * What a node keeps for its operators, outside consensus: the time of the last backup, the
 * endpoints file, and the node's part of a support bundle.
 */
@NullMarked
package io.raftd.server.housekeeping;

import org.jspecify.annotations.NullMarked;
