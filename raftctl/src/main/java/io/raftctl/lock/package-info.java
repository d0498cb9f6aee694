/**
 * The verbs {@code lock}, {@code elect}, {@code once} and {@code locks}. The client library queues
 * for a lock and renews it. {@link io.raftctl.lock.LockedJob} ties the lifetime of a command to
 * that lock.
 */
@NullMarked
package io.raftctl.lock;

import org.jspecify.annotations.NullMarked;
