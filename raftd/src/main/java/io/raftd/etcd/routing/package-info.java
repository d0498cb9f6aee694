/**
 * Gets a native request answered, whichever node leads. etcd's clients send any request to any node
 * and do not follow redirects, so a follower forwards their writes.
 */
@NullMarked
package io.raftd.etcd.routing;

import org.jspecify.annotations.NullMarked;
