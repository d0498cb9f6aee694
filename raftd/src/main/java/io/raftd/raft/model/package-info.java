/**
 * The values of Raft, apart from the algorithm: entries, messages, configurations, snapshots, and
 * what the core asks its caller to do.
 */
@NullMarked
package io.raftd.raft.model;

import org.jspecify.annotations.NullMarked;
