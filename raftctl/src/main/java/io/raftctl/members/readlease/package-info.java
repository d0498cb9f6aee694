/** The verbs that show and switch the leader's read lease. */
@NullMarked
package io.raftctl.members.readlease;

import org.jspecify.annotations.NullMarked;
