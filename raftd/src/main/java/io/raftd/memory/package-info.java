/**
 * The division of a node's memory. Every limit that depends on the size of the heap is set here.
 */
@NullMarked
package io.raftd.memory;

import org.jspecify.annotations.NullMarked;
