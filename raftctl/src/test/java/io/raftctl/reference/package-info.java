/**
 * Generates the completion scripts and manual pages from the command definitions.
 *
 * <p>One class per shell turns a {@link Program} into a completion script. One class per manual
 * page writes that page with {@link Roff}. {@link GeneratedFiles} lists all the files.
 */
@NullMarked
package io.raftctl.reference;

import org.jspecify.annotations.NullMarked;
