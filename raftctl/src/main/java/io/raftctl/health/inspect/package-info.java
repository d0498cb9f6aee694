/**
 * The verbs that look at running nodes from afar, so that nobody has to log in to their machines:
 * {@code member show}, {@code member messages} and {@code member settings}.
 *
 * <p>Each node answers by itself and from its memory. So the verbs need neither a quorum nor a
 * working disk, and they reach a node through another member if there is no direct way.
 */
@NullMarked
package io.raftctl.health.inspect;

import org.jspecify.annotations.NullMarked;
