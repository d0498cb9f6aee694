/** Reads and writes many keys of a running cluster, in pages and in batches. */
@NullMarked
package io.raftctl.storage.keys;

import org.jspecify.annotations.NullMarked;
