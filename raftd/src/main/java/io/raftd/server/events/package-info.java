/**
 * Records a node's events, such as elections and disk problems, in its journal and its log output.
 */
@NullMarked
package io.raftd.server.events;

import org.jspecify.annotations.NullMarked;
