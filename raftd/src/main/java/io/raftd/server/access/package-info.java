/**
 * Applies the rules of {@code io.raftd.security} with the users and roles that the node has, and
 * sees to it that these are recent enough. All protocols pass through
 * {@link io.raftd.server.access.Authorizer}.
 */
@NullMarked
package io.raftd.server.access;

import org.jspecify.annotations.NullMarked;
