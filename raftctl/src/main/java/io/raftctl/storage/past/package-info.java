/**
 * Reads keys as they were, from a backup, the history or a replay of the log, and writes them back.
 */
@NullMarked
package io.raftctl.storage.past;

import org.jspecify.annotations.NullMarked;
