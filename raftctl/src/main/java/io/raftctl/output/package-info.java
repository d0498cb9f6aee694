/**
 * Formats the results of raftctl commands as text tables or JSON. All I/O goes through
 * {@link io.raftctl.output.Output}, which owns standard output.
 */
@NullMarked
package io.raftctl.output;

import org.jspecify.annotations.NullMarked;
