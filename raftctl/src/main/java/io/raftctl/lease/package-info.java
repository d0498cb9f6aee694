/** The verbs that list and revoke leases, the timers that delete keys. */
@NullMarked
package io.raftctl.lease;

import org.jspecify.annotations.NullMarked;
