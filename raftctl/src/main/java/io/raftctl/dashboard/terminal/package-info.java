/**
 * Connects the dashboard to a terminal. Keystrokes and changes of the window size become UI events.
 * The Lanterna library writes the dashboard's screen to the terminal.
 */
@NullMarked
package io.raftctl.dashboard.terminal;

import org.jspecify.annotations.NullMarked;
