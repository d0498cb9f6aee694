package io.raftctl.dashboard.popup;

import com.googlecode.lanterna.input.KeyStroke;

import io.raftctl.dashboard.canvas.Canvas;

/** A window drawn over the dashboard's current view. An open popup receives the keyboard input. */
public interface Popup {
    /** Handles a key, and returns true if the popup stays open. */
    boolean press(KeyStroke key);

    /** Draws the popup at the bottom of the canvas. */
    void draw(Canvas canvas);
}
