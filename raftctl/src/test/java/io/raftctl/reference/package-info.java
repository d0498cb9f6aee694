/**
 * Generates the completion scripts and manual pages from the command definitions.
 *
 * <p>Each shell has a class that turns a {@link Program} into a completion script. Each manual page
 * has a class that writes the page with {@link Roff}. {@link GeneratedFiles} lists all the files.
 */
@NullMarked
package io.raftctl.reference;

import org.jspecify.annotations.NullMarked;
