/** Defines the interface that a follower uses to forward its clients' writes to the leader. */
@NullMarked
package io.raftd.transport.forward;

import org.jspecify.annotations.NullMarked;
