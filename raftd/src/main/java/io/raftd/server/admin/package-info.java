/** Handles operators' requests: status, members, the log, snapshots, events, traces and faults. */
@NullMarked
package io.raftd.server.admin;

import org.jspecify.annotations.NullMarked;
