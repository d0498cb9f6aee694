/**
 * The command-line framework that all subcommands ("verbs") of raftctl share. The framework is
 * built on picocli. It does not depend on the packages that implement the verbs.
 *
 * <p>A {@link io.raftctl.cli.Verb} receives the global options and declares its
 * {@link io.raftctl.cli.Syntax}. The {@link io.raftctl.cli.CommandRunner} parses the command line
 * and calls the verb. The verb returns an exit code or throws a {@link io.raftctl.cli.Failure}.
 */
@NullMarked
package io.raftctl.cli;

import org.jspecify.annotations.NullMarked;
