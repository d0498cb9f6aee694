/** Handling of POSIX signals, shared by raftd and raftctl. */
@NullMarked
package io.raftd.signals;

import org.jspecify.annotations.NullMarked;
