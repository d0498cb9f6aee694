/** The verbs that show and switch the leader's read lease. */
@NullMarked
package io.raftctl.readlease;

import org.jspecify.annotations.NullMarked;
