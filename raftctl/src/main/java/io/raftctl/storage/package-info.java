/**
 * What the verbs share for reading and writing a cluster's data: its log, its snapshots and its
 * keys. This package has only the errors, and the subpackages have no verbs.
 */
@NullMarked
package io.raftctl.storage;

import org.jspecify.annotations.NullMarked;
