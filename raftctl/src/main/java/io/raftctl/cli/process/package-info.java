/**
 * Runs a user's command so that none of its processes outlives raftctl or a deadline.
 *
 * <p>{@link io.raftctl.cli.process.ChildCommand} starts the command and a guard. The guard is a
 * small shell process that sends all signals to the command. The guard knows the deadlines and
 * notices when raftctl dies. It can therefore stop the command even if raftctl is suspended or has
 * been killed with {@code kill -9}.
 *
 * <p>{@link io.raftctl.cli.process.Host} hides how systems differ in showing their processes.
 */
@NullMarked
package io.raftctl.cli.process;

import org.jspecify.annotations.NullMarked;
