/** The daemon's entry point, and the only package that assembles a running node from its parts. */
@NullMarked
package io.raftd;

import org.jspecify.annotations.NullMarked;
