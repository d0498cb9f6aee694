/**
 * Defines the interface of the event journal, which is a node's stored history of events such as
 * elections. Package {@code storage} implements the interface, and package {@code server} uses it.
 */
@NullMarked
package io.raftd.node.journal;

import org.jspecify.annotations.NullMarked;
