/**
 * Routes the requests of etcd clients to a node that can serve them. etcd's clients send any
 * request to any node and do not follow redirects, so a follower forwards their writes to the
 * leader.
 */
@NullMarked
package io.raftd.etcd.routing;

import org.jspecify.annotations.NullMarked;
