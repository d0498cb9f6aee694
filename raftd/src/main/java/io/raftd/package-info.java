/**
 * Contains the entry point of the raftd daemon. This package reads the configuration, and is the
 * only package that assembles a running node from its parts.
 */
@NullMarked
package io.raftd;

import org.jspecify.annotations.NullMarked;
