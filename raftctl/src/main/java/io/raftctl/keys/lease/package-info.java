/** The verbs that list and revoke leases, the timers that delete keys. */
@NullMarked
package io.raftctl.keys.lease;

import org.jspecify.annotations.NullMarked;
