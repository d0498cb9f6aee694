/** Executes commands, transactions and restores, and estimates their cost and growth. */
@NullMarked
package io.raftd.kv.apply;

import org.jspecify.annotations.NullMarked;
