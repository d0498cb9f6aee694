/** A node's log. */
@NullMarked
package io.raftctl.log;

import org.jspecify.annotations.NullMarked;
