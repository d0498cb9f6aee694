/** The verbs for keys, and for the leases and locks that are built on them. */
@NullMarked
package io.raftctl.keys;

import org.jspecify.annotations.NullMarked;
