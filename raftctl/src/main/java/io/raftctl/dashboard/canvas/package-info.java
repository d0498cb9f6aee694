/**
 * Drawing primitives for the dashboard: text, tables, charts, and panels that share a window.
 * {@link io.raftctl.dashboard.canvas.Canvas} clips text and sanitizes it, so that no input can
 * break the layout. {@link io.raftctl.dashboard.canvas.CellStyle} defines all colours, and
 * {@link io.raftctl.dashboard.canvas.Glyph} defines all symbols with their ASCII fallbacks.
 */
@NullMarked
package io.raftctl.dashboard.canvas;

import org.jspecify.annotations.NullMarked;
