/**
 * The segmented log: appending, reading, truncating and recovering it. {@link io.raftd.storage}
 * describes the format.
 */
@NullMarked
package io.raftd.storage.log;

import org.jspecify.annotations.NullMarked;
