/**
 * The interface of the connections over which a follower passes its clients' writes to the leader.
 */
@NullMarked
package io.raftd.transport.forward;

import org.jspecify.annotations.NullMarked;
