package io.raftctl.dashboard.popup;

import com.googlecode.lanterna.input.KeyStroke;

import io.raftctl.dashboard.canvas.Canvas;

import java.util.List;

/** A window drawn over the dashboard's current view. An open popup receives the keyboard input. */
public interface Popup {
    /** Handles a key, and returns true if the popup stays open. */
    boolean press(KeyStroke key);

    /** Draws the popup at the bottom of the canvas. */
    void draw(Canvas canvas);

    /** Returns hints such as "Esc close" for the keys that work in the popup as it was drawn. */
    List<String> keys();
}
