/**
 * The autopilot: it admits, replaces, follows and repairs nodes without an operator.
 *
 * <p>A node that needs something applies to the members that it can find
 * ({@link io.raftd.node.autopilot.Discovery}). Each member keeps the
 * {@link io.raftd.node.autopilot.Applicants} that it hears. On the leader, the
 * {@link io.raftd.node.autopilot.Rules} turn each of them into a
 * {@link io.raftd.node.autopilot.Task}, and the {@link io.raftd.node.autopilot.Autopilot} submits
 * one at a time, as an operator's request. What must outlast a leader is in the configuration.
 *
 * <p>Time passes in ticks, so that a pause of this process does not count as another's silence.
 */
@NullMarked
package io.raftd.node.autopilot;

import org.jspecify.annotations.NullMarked;
