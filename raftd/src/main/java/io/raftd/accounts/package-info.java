/**
 * The users and roles of a cluster, as immutable values. The store replicates them beside its keys,
 * and {@code io.raftd.security} derives a caller's rights from them.
 */
@NullMarked
package io.raftd.accounts;

import org.jspecify.annotations.NullMarked;
