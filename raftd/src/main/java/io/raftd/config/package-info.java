/**
 * The daemon's settings: flags, environment and configuration file, and the exit codes for what is
 * wrong with them.
 */
@NullMarked
package io.raftd.config;

import org.jspecify.annotations.NullMarked;
