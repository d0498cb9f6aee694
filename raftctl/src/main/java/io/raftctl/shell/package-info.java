/**
 * The command {@code raftctl shell}, and the commands that provide tab completion for bash, zsh and
 * fish.
 *
 * <p>{@code InteractiveShell} reads commands from a terminal with JLine, and {@code ScriptRunner}
 * reads them from a script. Both run the commands through a {@code ShellSession}. The dashboard has
 * its own editor, and gets the rest from an {@code EmbeddedShell}.
 */
@NullMarked
package io.raftctl.shell;

import org.jspecify.annotations.NullMarked;
