/**
 * Mutation tests, which show that the test suite detects bugs. Each diff in
 * {@code src/test/resources/mutants} adds one bug to the production code. Its file name starts with
 * the acceptance case that the bug violates.
 *
 * <pre>
 *   S01-vote-forgotten.diff
 *     A restarted node does not remember its vote.         describes the bug
 *     Killed by: package.Class#method                      names tests, relative to io.raftd
 *     --- a/raftd/src/main/java/io/raftd/raft/Raft.java    starts a patch for git apply
 * </pre>
 *
 * <p>{@link io.raftd.mutants.DiffTest} compiles all mutants in every build, so that they stay up to
 * date. {@link io.raftd.mutants.MutantsTest} runs them in the release gate.
 */
@NullMarked
package io.raftd.mutants;

import org.jspecify.annotations.NullMarked;
