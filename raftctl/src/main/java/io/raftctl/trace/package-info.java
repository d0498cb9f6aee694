/** The verb {@code raftctl trace}, which shows where the time of a write goes. */
@NullMarked
package io.raftctl.trace;

import org.jspecify.annotations.NullMarked;
