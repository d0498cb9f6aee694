/**
 * Mutation tests, which show that the test suite detects bugs. Each diff in
 * {@code src/test/resources/mutants} adds one bug to the production code. The result is a mutant.
 * The diff's file name starts with the id of the acceptance case that the bug violates.
 *
 * <pre>
 *   S01-vote-forgotten.diff
 *     A restarted node does not remember its vote.         describes the bug
 *     Killed by: package.Class#method                      tests that must fail, under io.raftd
 *     --- a/raftd/src/main/java/io/raftd/raft/Raft.java    starts a patch for git apply
 * </pre>
 *
 * <p>{@link io.raftd.mutants.DiffTest} compiles all mutants in every build, so that they stay up to
 * date. {@link io.raftd.mutants.MutantsTest} runs tests against them before a release.
 */
@NullMarked
package io.raftd.mutants;

import org.jspecify.annotations.NullMarked;
