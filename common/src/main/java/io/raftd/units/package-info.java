/** Parsing of durations and sizes, shared by raftd and raftctl. */
@NullMarked
package io.raftd.units;

import org.jspecify.annotations.NullMarked;
