/**
 * Formats the results of raftctl commands as text tables or JSON. All I/O goes through
 * {@link io.raftctl.cli.output.Output}, which owns standard output.
 */
@NullMarked
package io.raftctl.cli.output;

import org.jspecify.annotations.NullMarked;
