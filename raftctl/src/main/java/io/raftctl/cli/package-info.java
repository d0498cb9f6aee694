/**
 * The framework that all verbs share, built on picocli. It depends on no feature package.
 *
 * <p>A {@link io.raftctl.cli.Verb} receives the global options and declares its
 * {@link io.raftctl.cli.Syntax}. The {@link io.raftctl.cli.CommandRunner} parses the command line
 * and calls the verb. The verb returns an exit code or throws a {@link io.raftctl.cli.Failure}.
 */
@NullMarked
package io.raftctl.cli;

import org.jspecify.annotations.NullMarked;
