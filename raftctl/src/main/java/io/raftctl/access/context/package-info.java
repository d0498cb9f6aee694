/**
 * {@code raftctl context}: adds, lists, selects and shows contexts. A context is a named set of
 * connection settings for one cluster.
 */
@NullMarked
package io.raftctl.access.context;

import org.jspecify.annotations.NullMarked;
