/**
 * Combines the event journals of several nodes. {@link io.raftctl.events.timeline.EventOrder}
 * merges the events into one timeline, and {@link io.raftctl.events.timeline.ElectionHistory}
 * explains each leader change. This package does no I/O. Journals may be missing or incomplete, so
 * explanations claim only what the available events show.
 */
@NullMarked
package io.raftctl.events.timeline;

import org.jspecify.annotations.NullMarked;
