/**
 * Runs a user's command so that none of its processes outlives raftctl or a deadline.
 *
 * <p>{@link io.raftctl.process.ChildCommand} starts the command and a guard. The guard is a small
 * shell process that sends all signals. It knows the deadlines and notices the death of raftctl, so
 * it also works while raftctl is stopped and after a {@code kill -9}.
 */
@NullMarked
package io.raftctl.process;

import org.jspecify.annotations.NullMarked;
