/**
 * The entry point of raftctl and its list of subcommands, which are called verbs. Each feature has
 * its own subpackage.
 */
@NullMarked
package io.raftctl;

import org.jspecify.annotations.NullMarked;
