/** The command {@code raftctl trace}, which shows how long each step of a write took. */
@NullMarked
package io.raftctl.keys.trace;

import org.jspecify.annotations.NullMarked;
