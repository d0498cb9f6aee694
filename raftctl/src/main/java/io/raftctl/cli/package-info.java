/**
 * The command-line framework that all subcommands ("verbs") of raftctl share. The framework is
 * built on picocli. It does not depend on the packages that implement the verbs.
 *
 * <p>A {@link io.raftctl.cli.Verb} declares its {@link io.raftctl.cli.Effect} and its
 * {@link io.raftctl.cli.Syntax}. The {@link io.raftctl.cli.CommandRunner} parses the command line
 * and runs the verb, which prints its result or throws a {@link io.raftctl.cli.Failure}. Long work
 * is a {@link io.raftctl.cli.Job}.
 */
@NullMarked
package io.raftctl.cli;

import org.jspecify.annotations.NullMarked;
