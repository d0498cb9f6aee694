/** The verbs of {@code raftctl leader}, which show and move the leadership. */
@NullMarked
package io.raftctl.members.leader;

import org.jspecify.annotations.NullMarked;
