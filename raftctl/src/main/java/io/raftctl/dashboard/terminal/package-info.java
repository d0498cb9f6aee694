/**
 * Connects the dashboard to a terminal. Key presses and resizes become UI events, and lanterna
 * writes the drawn screen to the terminal.
 */
@NullMarked
package io.raftctl.dashboard.terminal;

import org.jspecify.annotations.NullMarked;
