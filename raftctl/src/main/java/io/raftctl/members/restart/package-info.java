/**
 * The command {@code raftctl restart}, which restarts the members one at a time by running the
 * operator's own command. Its first job is to upgrade nodes, so it relies only on requests that the
 * previous release serves.
 */
@NullMarked
package io.raftctl.members.restart;

import org.jspecify.annotations.NullMarked;
