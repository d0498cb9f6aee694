/**
 * The commands {@code raftctl lock}, {@code elect} and {@code once}, which run a user's command
 * under a distributed lock, and {@code raftctl locks}, which lists and breaks locks. The client
 * library acquires and renews each lock. {@link io.raftctl.keys.lock.LockedJob} ensures that the
 * user's command runs only while the lock is held.
 */
@NullMarked
package io.raftctl.keys.lock;

import org.jspecify.annotations.NullMarked;
