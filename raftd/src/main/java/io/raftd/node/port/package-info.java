/**
 * The boundary of a node: the interfaces that the disk, the network and the state machine
 * implement, and the inputs and replies that cross it.
 */
@NullMarked
package io.raftd.node.port;

import org.jspecify.annotations.NullMarked;
