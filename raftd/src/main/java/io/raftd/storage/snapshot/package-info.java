/**
 * The snapshot files: writing, receiving, verifying and reading them. {@link io.raftd.storage}
 * describes the format.
 */
@NullMarked
package io.raftd.storage.snapshot;

import org.jspecify.annotations.NullMarked;
