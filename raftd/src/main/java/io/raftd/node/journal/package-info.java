/**
 * The interface of a node's event journal. Package {@code storage} implements it, and package
 * {@code server} uses it.
 */
@NullMarked
package io.raftd.node.journal;

import org.jspecify.annotations.NullMarked;
