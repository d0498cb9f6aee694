/**
 * The verbs of {@code raftctl member}, which manage a cluster's configuration.
 *
 * <p>{@link io.raftctl.member.ChangeRequester} sends each configuration change to the leader, which
 * enforces the membership rules. Adding a voter takes several changes, and
 * {@link io.raftctl.member.JoinProcedure} runs them in order.
 */
@NullMarked
package io.raftctl.member;

import org.jspecify.annotations.NullMarked;
