/**
 * The entry point of raftctl and its list of subcommands, which are called verbs. The page
 * {@code raftd/docs/architecture.md} shows the subpackages.
 */
@NullMarked
package io.raftctl;

import org.jspecify.annotations.NullMarked;
