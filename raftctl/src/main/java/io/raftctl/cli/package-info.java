/**
 * The verbs, one class each, on picocli. A {@link io.raftctl.cli.Verb} is given the global options,
 * describes its {@link io.raftctl.cli.Syntax}, and returns its exit code or throws a
 * {@link io.raftctl.cli.Failure}.
 */
@NullMarked
package io.raftctl.cli;

import org.jspecify.annotations.NullMarked;
