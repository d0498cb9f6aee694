/**
 * Tracks which tests prove the acceptance cases of a Raft node, S1 to S52.
 *
 * <p>{@code acceptance/cases.txt} states each case in one line. A test names its cases with
 * {@link io.raftd.acceptance.Case}, and {@code acceptance/pending.txt} lists the cases that have no
 * test yet. A part of a case that is tested separately has its own name, such as
 * {@code S36/snapshot}. The build writes the full table to {@code target/acceptance.md}.
 */
@NullMarked
package io.raftd.acceptance;

import org.jspecify.annotations.NullMarked;
