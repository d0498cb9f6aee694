/**
 * The daemon's diagnostic messages, written by a thread of their own so that the event loop never
 * waits for stderr or a file.
 */
@NullMarked
package io.raftd.logging;

import org.jspecify.annotations.NullMarked;
