/** Parsing of durations, sizes, integers and times, shared by raftd and raftctl. */
@NullMarked
package io.raftd.units;

import org.jspecify.annotations.NullMarked;
