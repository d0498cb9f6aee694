/**
 * Reads the files that tell raftctl how to connect to a cluster. The user's configuration file
 * defines contexts, which are named sets of connection settings. The files of a raftd node on this
 * machine are another source of such settings.
 *
 * <p>Any command may run this code at start-up, so the code must load quickly. It therefore uses no
 * regular expressions, streams or lambdas.
 */
@NullMarked
package io.raftctl.cli.config;

import org.jspecify.annotations.NullMarked;
