/**
 * The verbs of {@code raftctl member}, which manage a cluster's configuration.
 *
 * <p>{@link io.raftctl.members.ChangeRequester} sends each configuration change to the leader,
 * which enforces the membership rules. Adding a voter takes several changes, and
 * {@link io.raftctl.members.JoinProcedure} runs them in order.
 */
@NullMarked
package io.raftctl.members;

import org.jspecify.annotations.NullMarked;
