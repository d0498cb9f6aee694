/**
 * Reads the files from which raftctl learns its cluster: the user's contexts, and the files of a
 * node on this machine. Every command may run this code, so it uses no regular expressions, streams
 * or lambdas.
 */
@NullMarked
package io.raftctl.cli.config;

import org.jspecify.annotations.NullMarked;
