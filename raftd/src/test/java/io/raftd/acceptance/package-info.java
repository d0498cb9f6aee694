/**
 * Tracks which tests prove the acceptance cases. These cases are the requirements for a Raft node,
 * numbered S1 to S56.
 *
 * <p>{@code acceptance/cases.txt} states each case in one line. A test declares its cases with
 * {@link io.raftd.acceptance.Case}. If part of a case is tested separately, that part has its own
 * name, such as {@code S36/snapshot}. The build writes a table of all cases and their tests to
 * {@code target/acceptance.md}.
 */
@NullMarked
package io.raftd.acceptance;

import org.jspecify.annotations.NullMarked;
