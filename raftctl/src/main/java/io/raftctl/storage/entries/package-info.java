/**
 * Verifies and decodes log entries. Every reader uses {@link io.raftctl.storage.entries.NodeLog},
 * whose sources are in {@code files} for a stopped node, and in {@code remote} for running ones.
 */
@NullMarked
package io.raftctl.storage.entries;

import org.jspecify.annotations.NullMarked;
