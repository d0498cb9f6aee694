/**
 * What clients ask of the store and what it answers: commands, queries and results, and their
 * encoding in the log.
 */
@NullMarked
package io.raftd.kv.command;

import org.jspecify.annotations.NullMarked;
